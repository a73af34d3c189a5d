/** `stemma mcp`: serves the graph to an assistant on standard input and output, until it closes them. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import { packageVersion } from '../../app/package-version.ts';
import { configure, type Overrides, openConfiguredEngine, openForQuestions, openStores } from '../../app/session.ts';
import { addGrowthTools } from '../mcp/growth-tools.ts';
import { createMcpServer } from '../mcp/mcp-server.ts';

export async function mcpCommand(options: Overrides): Promise<void> {
  const config = configure(options);
  // An assistant can fill a new home with `fetch_topic`. A store that was named and is missing stays an error.
  const isNewHome =
    config.store === null && config.library === join(config.home, 'stemma.db') && !existsSync(config.library);
  const opened = isNewHome ? await openStores(config, { create: true }) : await openForQuestions(config);
  const { library } = opened;
  const engine = openConfiguredEngine(config, opened);
  const serving = serveStdio(() => {
    const server = createMcpServer(engine, packageVersion());
    if (library !== null) addGrowthTools(server, engine, config, { ...opened, library });
    return server;
  });
  await new Promise((resolve) => process.stdin.once('close', resolve));
  await serving.close();
  await engine.close();
}
