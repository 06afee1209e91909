import type { CampaignReporterChoice } from '../harness/model/index.ts';
import { blob } from './campaign/blob.ts';
import { github } from './campaign/github.ts';
import { campaignHtml } from './campaign/html.ts';
import { json } from './campaign/json.ts';
import { junit } from './campaign/junit.ts';
import { list } from './campaign/list.ts';

export { benchmarkHtml } from './benchmark/html.tsx';
export { benchmarkText } from './benchmark/terminal.ts';
export { type CampaignFailure, type CampaignJson, campaignJson } from './campaign/json.ts';
export { junitXml } from './campaign/junit.ts';
export { campaignPage } from './campaign/page/page.tsx';
export { html } from './html/html.ts';
export { outcome } from './outcome.ts';
export { type AsciiHistoryOptions, asciiHistory } from './terminal/ascii-history.ts';
export { terminal } from './terminal/terminal.ts';
export type { TerminalOptions } from './terminal/terminal-options.ts';
export { blob, campaignHtml, github, json, junit, list };

/** The reporters of a campaign by name. */
export const campaignReporters: readonly CampaignReporterChoice[] = [list, campaignHtml, json, junit, github, blob];
export { reviewLines } from './verdict/to-review.ts';
