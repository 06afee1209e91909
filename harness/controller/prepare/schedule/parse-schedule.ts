import {
	type FaultPointTrigger,
	injectedErrors,
	powerOutcomes,
	type TriggerVerb,
	triggerCalls,
} from '../../../model/fault/fault-point.ts';
import { nodesNamed, roleNamesOf } from '../../../model/fault/node-choice.ts';
import {
	connectionEffects,
	didYouMean,
	isConnectionEffect,
	isNodeName,
	type NodeId,
	nodeChoiceWords,
	UsageError,
} from '../../../model/index.ts';
import type {
	EventPattern,
	FaultPointStatement,
	FaultSchedule,
	ScheduledAction,
	ScheduleStatement,
	ScheduleTarget,
	Timing,
} from './fault-schedule.ts';
import { parseFaultPoint, parsePattern } from './parse-fault-point.ts';
import { positionIn, type Token, tokensOf } from './tokens.ts';

/**
 * Parses a fault schedule. Statements end with `;` or the line:
 *
 * ```
 * at 5s cut n1 from n2,n3; at 9s heal
 * every 10s crash minority for 3s
 * when a node becomes leader: pause it for 2s
 * when prepare is sent: crash the sender for 1s
 * once when snapshotIndex of n2 changes: cut n2 -> all for 500ms
 * when worker logs /charged/: crash it
 * when n1 reaches "serving rename state.json" 2 times: power-failure names
 * ```
 *
 * Throws a `UsageError` with the position, the expected and the actual text.
 *
 * @param nodes the nodes with custom names
 * @param nemeses the names of all actions other than `heal` and `cut`; by default any word is one
 * @param brief those of them that end by themselves, and so need no duration
 */
export function parseSchedule(
	text: string,
	nodes: readonly NodeId[] = [],
	nemeses?: readonly string[],
	brief: readonly string[] = [],
): FaultSchedule {
	const parser = new Parser(text, nodes, nemeses, brief);
	const schedule = parser.schedule();
	if (schedule.length === 0)
		throw new UsageError('The schedule is empty: expected something like `at 5s crash n1 for 2s`');
	return schedule;
}

/** A repeated fault with a shorter period would leave no time for anything else. */
const periodMsMin = 1;

/** How long a node is down for an upgrade without `for`. */
const restartMs = 100;
/** How long the fault of a trigger on a program's call lasts by default, in milliseconds. */
const triggeredMs = 1000;

const verbs = Object.keys(triggerCalls)
	.map((verb) => `\`${verb}\``)
	.join(', ');

class Parser {
	readonly #text: string;
	readonly #nodes: readonly NodeId[];
	readonly #nemeses: readonly string[] | undefined;
	readonly #brief: readonly string[];
	readonly #tokens: readonly Token[];
	#next = 0;

	constructor(
		text: string,
		nodes: readonly NodeId[],
		nemeses: readonly string[] | undefined,
		brief: readonly string[],
	) {
		this.#text = text;
		this.#nodes = nodes;
		this.#nemeses = nemeses;
		this.#brief = brief;
		this.#tokens = tokensOf(text, [...nodes, ...roleNamesOf(nodes)]);
	}

	schedule(): FaultSchedule {
		const statements: FaultSchedule[number][] = [];
		for (;;) {
			while (this.#takes(';') || this.#takes('\n'));
			if (this.#peek().kind === 'end') return statements;
			statements.push(this.#isAboutFaultPoint() ? this.#faultPointStatement() : this.#statement());
			if (!this.#endsHere()) throw this.#expected('`;` or the end of the line');
		}
	}

	#statement(): ScheduleStatement {
		const first = this.#peek();
		const timing = this.#timing();
		const action = withDuration(this.#action(timing), timing);
		this.#assertLasting(timing, action, first);
		return { timing, action, ...this.#sourceFrom(first) };
	}

	#sourceFrom(first: Token): Pick<ScheduleStatement, 'text' | 'position'> {
		const last = this.#tokens[this.#next - 1]!;
		return {
			text: this.#text.slice(first.start, last.end).replaceAll(/\s+/g, ' '),
			position: positionIn(this.#text, first.start),
		};
	}

	/** Whether `reaches` is among the first words of the statement. */
	#isAboutFaultPoint(): boolean {
		const words = this.#tokens.slice(this.#next, this.#next + 5).map(({ text }) => text);
		const verb = words.indexOf('reaches');
		return verb >= 2 && !words.slice(0, verb).some((word) => word === ';' || word === '\n');
	}

	#faultPointStatement(): FaultPointStatement {
		const first = this.#peek();
		this.#takes('once');
		this.#keyword('when');
		const node = this.#node();
		this.#keyword('reaches');
		const at = this.#faultPointTrigger();
		if (!this.#takes(':')) throw this.#expected('`:` and an action, or a count like `3 times`');
		const effect = this.#faultPointEffect(at);
		if (effect.kind === 'fail' && this.#isNext('for'))
			throw this.#expected('no duration, because only one call fails (the nemesis disk-full lasts)');
		const forMs = this.#lasting();
		return { node, at, effect, forMs, ...this.#sourceFrom(first) };
	}

	#faultPointTrigger(): FaultPointTrigger {
		const { kind, text, start } = this.#peek();
		if (kind !== 'quoted') throw this.#expected('a fault point in double quotes, like "serving write journal"');
		const faultPoint = parseFaultPoint(text);
		if (typeof faultPoint === 'string')
			throw new UsageError(`Invalid schedule at ${positionIn(this.#text, start)}: ${faultPoint}`);
		this.#next++;
		if (this.#peek().kind !== 'count') return { ...faultPoint, occurrence: 1 };
		const occurrence = Number(this.#peek().text);
		if (occurrence < 1) throw this.#expected('a count of at least 1');
		this.#next += 2;
		return { ...faultPoint, occurrence };
	}

	#faultPointEffect({ call }: FaultPointTrigger): FaultPointStatement['effect'] {
		const isMessage = call === 'answer' || call === 'request';
		if (isMessage && this.#isNext('fail'))
			throw this.#expected('`kill` or `power-failure`, because only calls on files can fail');
		const kind = this.#oneOf([
			'kill',
			'power-failure',
			'fail',
			'slow',
			...(call === 'request' ? connectionEffects : []),
		]);
		if (isConnectionEffect(kind)) return { kind: 'connection', name: kind };
		if (kind === 'kill' || kind === 'slow') return { kind };
		if (kind === 'fail') return { kind, error: this.#oneOf(injectedErrors) };
		return { kind, outcome: this.#endsHere() || this.#isNext('for') ? undefined : this.#oneOf(powerOutcomes) };
	}

	#oneOf<const Word extends string>(words: readonly Word[]): Word {
		const word = words.find((one) => this.#takes(one));
		if (word === undefined) throw this.#expected(`one of ${words.map((one) => `\`${one}\``).join(', ')}`);
		return word;
	}

	#timing(): Timing {
		if (this.#takes('at')) return { kind: 'at', ms: this.#duration() };
		if (this.#takes('every')) return { kind: 'every', ms: this.#period() };
		const once = this.#takes('once');
		if (!this.#takes('when')) throw this.#expected(once ? '`when`' : '`at`, `every`, `when` or `once when`');
		const event = this.#event();
		if (!this.#takes(':')) throw this.#expected('`:` and an action');
		return { kind: 'when', once, event };
	}

	#event(): EventPattern {
		while (this.#takes('a') || this.#takes('an') || this.#takes('any') || this.#takes('the'));
		if (this.#isAboutCall()) return this.#callEvent();
		const subject = this.#word("a node, a type of message, or a field of a node's state");
		if (this.#takes('of')) {
			const node = this.#node();
			this.#keyword('changes');
			return { kind: 'changes', node, field: subject };
		}
		if (this.#takes('changes')) return { kind: 'changes', node: undefined, field: subject };
		if (this.#takes('becomes')) {
			return { kind: 'becomes', node: this.#subjectNode(subject), role: this.#word('a role, like `leader`') };
		}
		if (this.#takes('arrives')) {
			const to = this.#takes('at') ? this.#node() : undefined;
			return { kind: 'arrives', type: subject, from: this.#takes('from') ? this.#node() : undefined, to };
		}
		if (this.#tokens[this.#next + 1]?.kind === 'quoted') throw this.#expected(`\`reaches\`, or one of ${verbs}`);
		if (!this.#takes('is'))
			throw this.#expected(`\`becomes\`, \`changes\`, \`of\`, \`is sent\`, \`arrives\`, or one of ${verbs}`);
		this.#keyword('sent');
		const from = this.#takes('by') ? this.#node() : undefined;
		return { kind: 'sent', type: subject, from, to: this.#takes('to') ? this.#node() : undefined };
	}

	#isAboutCall(): boolean {
		const [, verb, pattern] = this.#tokens.slice(this.#next, this.#next + 3);
		return verb !== undefined && Object.hasOwn(triggerCalls, verb.text) && pattern !== undefined;
	}

	#callEvent(): EventPattern {
		const nodes = this.#takes('node') ? this.#nodes : this.#nodesOfName();
		const verb = this.#word('a verb') as TriggerVerb;
		const { kind, text: written } = this.#peek();
		if (kind !== 'pattern' && kind !== 'quoted')
			throw this.#expected('a word, a "quoted text" or a /regular expression/');
		try {
			const pattern = parsePattern(verb, written);
			this.#next++;
			return { kind: 'call', nodes, verb, pattern, written };
		} catch {
			throw this.#expected('a valid regular expression');
		}
	}

	/** A node, or all nodes of a role. */
	#nodesOfName(what?: string): readonly NodeId[] {
		const named = nodesNamed(this.#peek().text, this.#nodes);
		if (named.length === 0) return [this.#node(what)];
		this.#next++;
		return named;
	}

	/** `n` and `node` mean any node. */
	#subjectNode(subject: string): NodeId | undefined {
		if (subject === 'n' || subject === 'node') return undefined;
		if (isNodeName(subject, this.#nodes)) return subject;
		this.#next -= 2;
		throw this.#expected('`a node` or a node like n1 before `becomes`');
	}

	#action(timing: Timing): ScheduledAction {
		const { start } = this.#peek();
		const name = this.#word('an action: `heal`, `cut`, or the name of a nemesis');
		this.#assertAction(name, start);
		if (name === 'heal') return { kind: 'heal', what: this.#takes('all') ? undefined : this.#optionalWord() };
		if (name === 'cut') return this.#cut(timing);
		const target = this.#endsHere() || this.#isNext('for') ? undefined : this.#target(timing);
		const restartsAtOnce = name === 'upgrade' || name === 'downgrade';
		return { kind: 'nemesis', name, target, forMs: this.#lasting() ?? (restartsAtOnce ? restartMs : undefined) };
	}

	/** Checked first, or the error would point to the word after a misspelled action. */
	#assertAction(name: string, start: number): void {
		const known = ['heal', 'cut', ...(this.#nemeses ?? [name])];
		if (known.includes(name)) return;
		throw new UsageError(
			`Invalid schedule at ${positionIn(this.#text, start)}: expected an action, got \`${name}\`.${didYouMean(name, known)}`,
		);
	}

	#cut(timing: Timing): ScheduledAction {
		const from = this.#target(timing);
		const both = !this.#takes('->');
		if (both && !this.#takes('from')) throw this.#expected('`from` or `->`');
		const first = this.#peek();
		const to = this.#target(timing);
		if (typeof from !== 'string' && typeof to !== 'string' && to.every((node) => from.includes(node))) {
			throw new UsageError(
				`Invalid schedule at ${positionIn(this.#text, first.start)}: expected different nodes than on the left side, got \`${to.join(',')}\` again`,
			);
		}
		return { kind: 'cut', from, to, both, forMs: this.#lasting() };
	}

	#lasting(): number | undefined {
		return this.#takes('for') ? this.#duration() : undefined;
	}

	#target(timing: Timing): ScheduleTarget {
		if ([...this.#nodes, ...roleNamesOf(this.#nodes)].includes(this.#peek().text)) return this.#nodeList();
		this.#takes('the');
		const choice = [...nodeChoiceWords, ...participants(timing)].find((word) => this.#takes(word));
		if (choice !== undefined) return choice;
		if (this.#takes('others')) return 'all';
		const choices = [...nodeChoiceWords, ...participants(timing)].map((word) => `\`${word}\``);
		return this.#nodeList(`one of ${choices.join(', ')}, or nodes like n1,n3`);
	}

	#nodeList(what?: string): readonly NodeId[] {
		const nodes = [...this.#nodesOfName(what)];
		while (this.#takes(',') || this.#takes('+')) nodes.push(...this.#nodesOfName());
		return [...new Set(nodes)];
	}

	/** A repeated fault without an end could not be injected again. */
	#assertLasting(timing: Timing, action: ScheduledAction, first: Token): void {
		if (timing.kind === 'at' || action.kind === 'heal') return;
		if (action.kind === 'nemesis' && this.#brief.includes(action.name)) return;
		const where = positionIn(this.#text, first.start);
		if (action.forMs === undefined) {
			throw new UsageError(
				`Invalid schedule at ${where}: expected a duration for a repeated fault, as in \`… for 2s\``,
			);
		}
		if (timing.kind === 'every' && action.forMs >= timing.ms) {
			throw new UsageError(
				`Invalid schedule at ${where}: expected a duration below the period of ${timing.ms} ms, got ${action.forMs} ms`,
			);
		}
	}

	/** `a node like n1`, or the custom names. */
	get #someNode(): string {
		if (this.#nodes.every((node) => isNodeName(node))) return 'a node like n1';
		return `one of the nodes ${this.#nodes.map((node) => `\`${node}\``).join(', ')}`;
	}

	#node(what = this.#someNode): NodeId {
		const token = this.#peek();
		if (token.kind !== 'word' || !isNodeName(token.text, this.#nodes)) throw this.#expected(what);
		this.#next++;
		return token.text;
	}

	#word(what: string): string {
		const token = this.#peek();
		if (token.kind !== 'word') throw this.#expected(what);
		this.#next++;
		return token.text;
	}

	#optionalWord(): string | undefined {
		return this.#peek().kind === 'word' ? this.#word('a word') : undefined;
	}

	#keyword(word: string): void {
		if (!this.#takes(word)) throw this.#expected(`\`${word}\``);
	}

	#duration(): number {
		const token = this.#peek();
		if (token.kind !== 'duration') throw this.#expected('a time like 500ms, 5s or 2m');
		this.#next++;
		const [, number, unit] = /^([\d.]+)(\w+)$/.exec(token.text)!;
		return Number(number) * { ms: 1, s: 1000, m: 60_000 }[unit as 'ms' | 's' | 'm'];
	}

	#period(): number {
		const ms = this.#duration();
		if (ms >= periodMsMin) return ms;
		this.#next--;
		throw this.#expected(`a period of at least ${periodMsMin}ms`);
	}

	#takes(text: string): boolean {
		if (!this.#isNext(text)) return false;
		this.#next++;
		return true;
	}

	#isNext(text: string): boolean {
		const token = this.#peek();
		return token.kind !== 'end' && token.text === text;
	}

	#endsHere(): boolean {
		const { kind, text } = this.#peek();
		return kind === 'end' || text === ';' || text === '\n';
	}

	#peek(): Token {
		return this.#tokens[this.#next]!;
	}

	#expected(what: string): UsageError {
		const { kind, text, start } = this.#peek();
		const got = kind === 'end' ? 'the end' : text === '\n' ? 'the end of the line' : `\`${text}\``;
		const hint = kind === 'word' ? nearestOf(text, what) : '';
		return new UsageError(`Invalid schedule at ${positionIn(this.#text, start)}: expected ${what}, got ${got}.${hint}`);
	}
}

function withDuration(action: ScheduledAction, timing: Timing): ScheduledAction {
	if (action.kind === 'heal' || timing.kind !== 'when' || timing.event.kind !== 'call') return action;
	return { ...action, forMs: action.forMs ?? triggeredMs };
}

/** The participants of an event that can be targets. */
function participants(timing: Timing): readonly ('it' | 'sender' | 'receiver')[] {
	if (timing.kind !== 'when') return [];
	const { kind } = timing.event;
	return kind === 'becomes' || kind === 'changes' || kind === 'call' ? ['it'] : ['sender', 'receiver'];
}

/** A suggestion if the word is similar to one of the expected ones. */
function nearestOf(text: string, what: string): string {
	const words = [...what.matchAll(/`([a-z]+)`/g)].map((match) => match[1]!);
	const hint = didYouMean(text, words);
	return hint.startsWith(' Did') ? hint : '';
}
