/**
 * The only Cytoscape instance, with a canvas under it and one over it. It is told what to draw and what stands out, and
 * says what was pointed at; what that means is decided elsewhere.
 */
import type { Core, NodeSingular } from 'cytoscape';
import type { Point } from '../layouts/rounded-path.ts';
import { isTree, type PlacedNode } from '../layouts/scene.ts';
import { cleared, layer } from './canvas-layer.ts';
import { type MapColors, readColors } from './colors.ts';
import { createCore } from './core.ts';
import { elementsOf } from './elements.ts';
import { glide } from './glide.ts';
import { axisShapes, groundShapes, type LaneHeading, laneHeadings } from './ground-layers.ts';
import { branchAt, type Hit, hitAt } from './hit-test.ts';
import { LabelsLayer } from './labels-layer.ts';
import { lineShapes } from './lines-layer.ts';
import type { MapMarks, MapModel } from './map-model.ts';
import { type Linked, linkedWith, markedShapes } from './marks-layer.ts';
import { measureOnCanvas, paint, type Shape, type Viewport } from './shapes.ts';
import { styleSheet } from './style-sheet.ts';

export interface MapEvents {
  onPoint(id: string | null): void;
  onOpen(id: string, event: { readonly isSelecting: boolean; readonly isOnSuffix: boolean }): void;
  onDoubleClick(id: string): void;
  onBackground(): void;
  /** On the name of a lane. @param cluster null: the lane of all other papers */
  onLane(cluster: number | null): void;
  onBox(ids: readonly string[]): void;
  /** After each picture: papers that lie below the stage. */
  onDrawn(below: number): void;
}

/** In pixels: kept free right of a paper that is moved out from under the pane. */
const labelRoom = 160;

export class MapView {
  readonly #cy: Core;
  readonly #host: HTMLElement;
  readonly #under: HTMLCanvasElement;
  readonly #lines: HTMLCanvasElement;
  readonly #names: HTMLCanvasElement;
  readonly #over: HTMLCanvasElement;
  readonly #events: MapEvents;
  #colors: MapColors;
  #model: MapModel | null = null;
  #labels: LabelsLayer | null = null;
  #lineShapes: readonly Shape[] = [];
  #marks: MapMarks = { cursor: null, focus: null, named: null, selected: new Set(), read: new Set() };
  #places: ReadonlyMap<string, PlacedNode> = new Map();
  #linked: Linked = { near: null, lines: [] };
  /** Where the reader dragged papers of a network. */
  readonly #dragged = new Map<string, Point>();
  /** In pixels: how far the map has moved out from under the pane. */
  #shift = 0;
  #frame = 0;
  #endGlide: (() => void) | null = null;
  #isMoved = true;
  #laneNames: readonly LaneHeading[] = [];
  #branch: { readonly child: string; readonly x: number; readonly y: number } | null = null;

  constructor(host: HTMLElement, events: MapEvents) {
    this.#host = host;
    this.#events = events;
    this.#colors = readColors(host);
    this.#under = layer(host, 'map-under');
    this.#lines = layer(host, 'map-lines');
    const middle = document.createElement('div');
    middle.className = 'map-middle';
    host.append(middle);
    this.#names = layer(host, 'map-names');
    this.#over = layer(host, 'map-over');
    this.#cy = createCore(middle, styleSheet(this.#colors));
    this.#listen(middle);
  }

  get core(): Core {
    return this.#cy;
  }

  get model(): MapModel | null {
    return this.#model;
  }

  /** Draws another picture; the view stays where it is when the key does. */
  show(model: MapModel): void {
    const isAnother = model.key !== this.#model?.key;
    this.#endGlide?.();
    const before = this.#places;
    if (isAnother) this.#dragged.clear();
    const elements = elementsOf(this.#setModel(model));
    this.#cy.batch(() => {
      this.#cy.elements().remove();
      this.#cy.add(elements);
    });
    this.#cy.autoungrabify(model.kind !== 'network');
    if (isAnother) this.fit();
    else this.#glideFrom(before);
    this.mark(this.#marks);
  }

  /** Keeps and returns the model with dragged papers at their new places. */
  #setModel(model: MapModel): MapModel {
    const nodes = model.scene.nodes.map((node) => ({ ...node, ...this.#dragged.get(node.id) }));
    this.#model = { ...model, scene: { ...model.scene, nodes } };
    this.#places = new Map(nodes.map((node) => [node.id, node]));
    this.#labels = new LabelsLayer(this.#model, this.#colors, measureOnCanvas);
    // Cytoscape draws the edges of a network.
    this.#lineShapes = model.kind === 'network' ? [] : lineShapes(this.#model, this.#colors);
    this.#isMoved = true;
    return this.#model;
  }

  /** Holds the paper inside the picture, so that a saved image shows it. */
  #onDrag(node: NodeSingular): void {
    const { width, height } = this.#model!.scene;
    const held = (at: number, extent: number) => Math.max(node.width(), Math.min(extent - node.width(), at));
    node.position({ x: held(node.position('x'), width), y: held(node.position('y'), height) });
    this.#dragged.set(node.id(), { ...node.position() });
    this.#setModel(this.#model!);
    this.mark(this.#marks);
  }

  /** Lines and names come back when the papers have arrived. */
  #glideFrom(before: ReadonlyMap<string, PlacedNode>): void {
    this.#endGlide = glide(this.#cy, before, () => {
      this.#endGlide = null;
      this.#host.classList.remove('is-gliding');
    });
    this.#host.classList.toggle('is-gliding', this.#endGlide !== null);
  }

  /** Fades the map behind what is linked with one paper, which is drawn over it. Cytoscape hears nothing of it. */
  mark(marks: MapMarks): void {
    this.#marks = marks;
    if (this.#model === null) return;
    this.#linked = linkedWith(this.#model, this.#places, marks);
    this.#host.classList.toggle('is-faded', this.#linked.near !== null);
    this.#draw(false);
  }

  /** The whole field, or the tree at its own size from its upper edge: labels have to be readable. */
  fit(): void {
    if (this.#model === null) return;
    this.#shift = 0;
    const { scene, kind, room } = this.#model;
    const { width, height } = this.#size();
    const zoom = isTree(kind) ? 1 : Math.min(1, room.width / scene.width, room.height / scene.height);
    // A map of landmarks cannot be zoomed out: its flags keep their size and would overlap.
    this.#cy.minZoom(scene.flags === undefined ? Math.min(0.4, zoom * 0.8) : zoom);
    const isMirrored = kind === 'stemma' && scene.nodes.some(({ labelSide }) => labelSide === 'left');
    // A tree that is larger than the stage begins with its root in view.
    const x = isMirrored ? Math.min(0, width - scene.width * zoom) : 0;
    const root = kind === 'outline' ? scene.nodes.reduce((a, b) => (b.x < a.x ? b : a), scene.nodes[0]!) : undefined;
    this.#cy.viewport({ zoom, pan: { x, y: Math.min(0, height / 2 - (root?.y ?? 0)) } });
    this.#draw();
  }

  zoomBy(factor: number): void {
    const { width, height } = this.#size();
    this.#cy.zoom({ level: this.#cy.zoom() * factor, renderedPosition: { x: width / 2, y: height / 2 } });
  }

  /** Further down by most of what is in view. */
  panByPage(): void {
    this.panBy(0, -0.7 * this.#size().height);
  }

  panBy(x: number, y: number): void {
    const { scene } = this.#model ?? {};
    if (scene === undefined) return;
    const { width, height } = this.#size();
    const zoom = this.#cy.zoom();
    const now = this.#cy.pan();
    // Something of the picture stays in view.
    const held = (at: number, extent: number, room: number) => Math.min(room * 0.6, Math.max(room * 0.4 - extent, at));
    this.#cy.pan({ x: held(now.x + x, scene.width * zoom, width), y: held(now.y + y, scene.height * zoom, height) });
  }

  /** Moves the map so far that the paper is in view. */
  reveal(id: string): void {
    const node = this.#cy.getElementById(id);
    if (node.empty()) return;
    const { x, y } = node.renderedPosition();
    const { width, height } = this.#size();
    const by = (at: number, least: number, most: number) => (at < least ? least - at : at > most ? most - at : 0);
    this.#cy.panBy({ x: by(x, 30, width - 90), y: by(y, 50, height - 40) });
  }

  /** If the pane lies over a paper, moves the map left until the paper and its label are clear of it. */
  uncover(id: string, pane: Element | null): void {
    const place = this.placeOf(id);
    // On a phone the pane is as wide as the stage, and leaves no room beside it.
    const free = (pane?.getBoundingClientRect().left ?? 0) - this.#host.getBoundingClientRect().left;
    const room = this.#places.get(id)?.labelSide === 'left' ? labelRoom / 4 : labelRoom;
    if (place !== null && free > labelRoom && place.x > free) this.#shiftBy(free - room - place.x);
  }

  /** Takes back what `uncover` moved. */
  moveBack(): void {
    if (this.#shift !== 0) this.#shiftBy(-this.#shift);
  }

  #shiftBy(x: number): void {
    this.#shift += x;
    this.#cy.panBy({ x, y: 0 });
  }

  resize(): void {
    this.#cy.resize();
    this.#draw();
  }

  /** Reads the colors of the theme again. */
  recolor(): void {
    const colors = readColors(this.#host);
    if (colors.canvas === this.#colors.canvas) return;
    this.#colors = colors;
    this.#cy.style(styleSheet(this.#colors));
    if (this.#model !== null) this.#setModel(this.#model);
    this.#draw();
  }

  /** Where a paper is drawn, in pixels of the stage; null when it is not. */
  placeOf(id: string): { x: number; y: number } | null {
    const node = this.#cy.getElementById(id);
    return node.empty() ? null : node.renderedPosition();
  }

  /** Where the pointer met the branch to this paper; null when it is not on it. */
  branchPlaceOf(id: string): { x: number; y: number } | null {
    return this.#branch?.child === id ? this.#branch : null;
  }

  /** What a test may ask: the labels as they were drawn last. */
  get drawnLabels() {
    return this.#labels?.drawn ?? [];
  }

  destroy(): void {
    cancelAnimationFrame(this.#frame);
    this.#endGlide?.();
    this.#cy.destroy();
    this.#host.replaceChildren();
  }

  #size(): { width: number; height: number } {
    return { width: this.#host.clientWidth, height: this.#host.clientHeight };
  }

  /** @param isMoved false: only what stands out has changed */
  #draw(isMoved = true): void {
    this.#isMoved ||= isMoved;
    if (this.#frame !== 0) return;
    this.#frame = requestAnimationFrame(() => {
      this.#frame = 0;
      if (this.#model !== null) this.#drawNow(this.#model);
    });
  }

  #drawNow(model: MapModel): void {
    const { x: panX, y: panY } = this.#cy.pan();
    const viewport: Viewport = { zoom: this.#cy.zoom(), panX, panY, ...this.#size() };
    const [colors, { zoom, height }] = [this.#colors, viewport];
    if (this.#isMoved) {
      paint(cleared(this.#under, viewport), groundShapes(model, viewport, colors));
      const [lines, labels] = [cleared(this.#lines, viewport), this.#labels!.ordinary(viewport)];
      paint(lines, this.#lineShapes, viewport);
      // Lines are erased behind labels: when the labels fade, their backgrounds do too and would let the lines show.
      for (const { left, right, top, bottom } of labels) lines.clearRect(left, top, right - left, bottom - top);
      paint(
        cleared(this.#names, viewport),
        labels.flatMap(({ shapes }) => shapes),
      );
      this.#laneNames = laneHeadings(model, viewport, colors, measureOnCanvas);
      this.#events.onDrawn(model.scene.nodes.filter(({ y }) => y * zoom + panY > height).length);
    }
    this.#isMoved = false;
    const over = cleared(this.#over, viewport);
    const { labels, covers } = this.#labels!.over(this.#marks, this.#linked.near, viewport);
    paint(over, covers);
    paint(over, markedShapes(model, this.#places, this.#linked, this.#marks, zoom, colors), viewport);
    const headings = this.#laneNames.flatMap(({ shapes }) => shapes);
    paint(over, [...labels, ...headings, ...axisShapes(model, viewport, colors, measureOnCanvas)]);
    this.#host.dataset.drawn = model.key;
  }

  #listen(middle: HTMLElement): void {
    const cy = this.#cy;
    cy.on('viewport', () => this.#draw());
    cy.on('select', 'node', ({ target }) => {
      target.unselect();
    });
    const boxed = new Set<string>();
    cy.on('boxselect', 'node', ({ target }) => {
      boxed.add(target.id());
    });
    cy.on('boxend', () => {
      // The nodes are told one by one after the box: wait for all of them.
      setTimeout(() => {
        if (boxed.size > 0) this.#events.onBox([...boxed]);
        boxed.clear();
      });
    });
    cy.on('drag', 'node', ({ target }) => this.#onDrag(target));
    middle.addEventListener('dblclick', ({ offsetX, offsetY }) => {
      const hit = this.#hit(offsetX, offsetY);
      if (hit !== null) this.#events.onDoubleClick(hit.id);
    });
    cy.on('tap', ({ renderedPosition: { x, y }, originalEvent }) => {
      const lane = this.#laneAt(x, y);
      if (lane !== undefined) {
        this.#events.onLane(lane.cluster);
        return;
      }
      const hit = this.#hit(x, y);
      const isSelecting = originalEvent.shiftKey || originalEvent.ctrlKey || originalEvent.metaKey;
      if (hit === null) this.#events.onBackground();
      else this.#events.onOpen(hit.id, { isSelecting, isOnSuffix: hit.isOnSuffix });
    });
    middle.addEventListener('mousemove', (event) => {
      // Cytoscape needs to know of drags only. Of other moves it would search the paper under the pointer once more.
      if (event.buttons === 0) event.stopPropagation();
      const box = middle.getBoundingClientRect();
      const [x, y] = [event.clientX - box.left, event.clientY - box.top];
      const isOnLane = this.#laneAt(x, y) !== undefined;
      const hit = isOnLane ? null : this.#hit(x, y);
      const branch = isOnLane || hit !== null ? null : this.#branchAt(x, y);
      if (branch === null || branch !== this.#branch?.child)
        this.#branch = branch === null ? null : { child: branch, x, y };
      // Not a class of `middle`: when its attributes change, Cytoscape styles and draws every paper again.
      this.#host.classList.toggle('is-on-paper', isOnLane || hit !== null);
      this.#events.onPoint(hit?.id ?? branch);
    });
    middle.addEventListener('mouseleave', () => {
      this.#branch = null;
      this.#events.onPoint(null);
    });
    middle.addEventListener('wheel', (event) => this.#onWheel(event, middle), { passive: false, capture: true });
  }

  /**
   * A tree is read like a page: the wheel moves it, with Ctrl it zooms. In the field it zooms toward the pointer, faster
   * than Cytoscape would, which therefore does not hear of it.
   */
  #onWheel(event: WheelEvent, middle: HTMLElement): void {
    if (this.#model === null) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.ctrlKey || !isTree(this.#model.kind)) {
      const { left, top } = middle.getBoundingClientRect();
      const renderedPosition = { x: event.clientX - left, y: event.clientY - top };
      const pixels = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? event.deltaY * 20 : event.deltaY;
      this.#cy.zoom({ level: this.#cy.zoom() * Math.exp(-pixels / (event.ctrlKey ? 150 : 450)), renderedPosition });
    } else this.panBy(event.shiftKey ? -event.deltaY : -event.deltaX, event.shiftKey ? 0 : -event.deltaY);
  }

  #laneAt(x: number, y: number): LaneHeading | undefined {
    return this.#laneNames.find(({ right, top, bottom }) => x <= right && y >= top && y <= bottom);
  }

  #hit(x: number, y: number): Hit | null {
    return hitAt({ x, y }, this.#model?.scene.nodes ?? [], this.drawnLabels, this.#pan());
  }

  #branchAt(x: number, y: number): string | null {
    return branchAt({ x, y }, this.#model?.scene.lines ?? [], this.#places, this.#pan());
  }

  #pan() {
    const { x: panX, y: panY } = this.#cy.pan();
    return { zoom: this.#cy.zoom(), panX, panY };
  }
}
