/** For `node --import`: one package takes longer to load than a short list may take to read, as on a busy machine. */
import Module from 'node:module';

const load = Module._load;
let hasWaited = false;
Module._load = function (name, ...rest) {
  if (!hasWaited && name.includes('plugin-bibtex')) {
    hasWaited = true;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500);
  }
  return load.call(this, name, ...rest);
};
