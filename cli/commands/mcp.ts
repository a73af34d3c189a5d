/** `stemma mcp`: serves the graph to an assistant on standard input and output, until it closes them. */
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import { packageVersion } from '../../app/package-version.ts';
import { configure, type Overrides, openConfiguredEngine, openForQuestions } from '../../app/session.ts';
import { createMcpServer } from '../mcp/mcp-server.ts';

export async function mcpCommand(options: Overrides): Promise<void> {
  const config = configure(options);
  const engine = openConfiguredEngine(config, await openForQuestions(config));
  const serving = serveStdio(() => createMcpServer(engine, packageVersion()));
  await new Promise((resolve) => process.stdin.once('close', resolve));
  await serving.close();
  await engine.close();
}
