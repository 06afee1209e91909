import type { FunctionNames } from '../histories/map-functions.ts';
import {
	type Checker,
	findByName,
	type History,
	type HistoryModel,
	type JsonValue,
	type OperationReader,
	quoted,
	type Registry,
	UsageError,
} from '../model/index.ts';
import { importModule } from '../options/import-module.ts';
import { parseValues } from '../options/parse.ts';

/** A checker with its options, and the name of its model. */
export interface Judge {
	readonly checker: Checker;
	/** Checks first whether the clients contradicted their requests. */
	readonly clientAnswers?: Checker | undefined;
	readonly model: string;
	readonly options: Options;
	/** Interprets operations in logs of other tools. */
	readonly read?: OperationReader | undefined;
	/** What the functions of the history mean, if they have other names than those of the model. */
	readonly names: FunctionNames;
	/** Returns the judge that checks facts of this history that the model does not know, such as versions. */
	readonly insteadFor?: (history: History) => Judge | undefined;
	/** The options that selected this checker, as typed in a shell. */
	readonly words: string;
}

type Options = { readonly [option: string]: JsonValue };

/**
 * Selects a checker. A path or a file name is a module; anything else is the name of a model. Throws a `UsageError`
 * if there is neither.
 */
export async function chooseJudge(
	model: string | undefined,
	optionsText: string | undefined,
	registry: Registry,
	algorithm?: string,
	map?: string,
): Promise<Judge> {
	const names = namesIn(map);
	const clientAnswers = registry.checkers.find(({ name }) => name === 'client-answers');
	const mapWords = map === undefined ? '' : ` --map ${quoted(map)}`;
	const options = {
		...(optionsText !== undefined && parseValues('--options', optionsText)),
		...(algorithm !== undefined && { algorithm }),
	};
	if (model === undefined) {
		const names = registry.models.map(({ name }) => name).join(', ');
		throw new UsageError(
			`Expected \`--model\`, because a history does not define its correct behaviour: one of ${names}, or a module`,
		);
	}
	if (/[/\\]|\.[cm]?[jt]s$/.test(model)) {
		if (optionsText !== undefined) {
			throw new UsageError(`Expected no \`--options\` with a module: ${model} defines its own options`);
		}
		if (algorithm !== undefined) {
			throw new UsageError(`Expected no \`--algorithm\` with a module: ${model} defines its own algorithm`);
		}
		const checker = registry.checkerOfModule(await importModule(model, 'model'), model);
		return { checker, clientAnswers, model, options, names, words: `--model ${quoted(model)}${mapWords}` };
	}
	const optionWords = optionsText === undefined ? '' : ` --options ${quoted(optionsText)}`;
	const words = `${optionWords}${algorithm === undefined ? '' : ` --algorithm ${algorithm}`}${mapWords}`;
	const judgeOf = (name: string): Judge => {
		const chosen = modelNamed(name, registry);
		const checker = findByName(registry.checkers, chosen.checker, 'checker');
		const all = { ...chosen.options, ...options };
		const own = { checker, clientAnswers, read: chosen.read, names };
		return { ...own, model: name, options: all, words: `--model ${name}${words}` };
	};
	const insteadFor = ({ extra }: History) =>
		extra?.isKept && extra.model !== undefined && extra.model !== model ? judgeOf(extra.model) : undefined;
	return { ...judgeOf(model), insteadFor };
}

/** A checker without a model is its own model, if it needs only the history. */
function modelNamed(name: string, { models, checkers }: Registry): HistoryModel {
	const isModel = models.some((model) => model.name === name);
	const checker = isModel ? undefined : checkers.find((one) => one.name === name && one.needs === undefined);
	return checker === undefined
		? findByName(models, name, 'model')
		: { name, description: checker.description, checker: name };
}

/** Parses `--map set=write,del=delete`. */
function namesIn(map: string | undefined): FunctionNames {
	const names = new Map<string, string>();
	for (const pair of map?.split(',') ?? []) {
		const [name, meaning, ...rest] = pair.split('=').map((part) => part.trim().replace(/^:/, ''));
		if (!name || !meaning || rest.length > 0) {
			throw new UsageError(`Expected \`--map\` to look like \`set=write,del=delete\`, got \`${map}\``);
		}
		if (names.has(name)) throw new UsageError(`Expected \`--map\` to name each function once, got \`${name}\` twice`);
		names.set(name, meaning);
	}
	return names;
}
