import { parseMapRules } from '../../model/history/map-rules.ts';
import {
	type Checker,
	findByName,
	type History,
	type HistoryModel,
	type JsonValue,
	type MapFunction,
	type OperationMap,
	type OperationReader,
	quoted,
	type Registry,
	UsageError,
} from '../../model/index.ts';
import { importModule } from '../../options/import-module.ts';
import { parseValues } from '../../options/parse.ts';

/** A checker with its options, and the name of its model. */
export interface ChosenChecker {
	readonly checker: Checker;
	/** Checks first whether the clients contradicted their requests. */
	readonly clientAnswers?: Checker | undefined;
	readonly model: string;
	readonly options: Options;
	/** Interprets operations in logs of other tools. */
	readonly read?: OperationReader | undefined;
	/** Maps the operations of the history to those of the model. */
	readonly map?: OperationMap | undefined;
	/** Returns the judge that checks facts of this history that the model does not know, such as versions. */
	readonly insteadFor?: (history: History) => ChosenChecker | undefined;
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
	mapText?: string,
): Promise<ChosenChecker> {
	const map = mapText === undefined ? undefined : await mapOf(mapText);
	const clientAnswers = registry.checkers.find(({ name }) => name === 'client-answers');
	const mapWords = mapText === undefined ? '' : ` --map ${quoted(mapText)}`;
	const options = optionsText === undefined ? {} : parseValues('--options', optionsText);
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
		const checker = registry.checkerOfModule(await importModule(model, 'model'), model);
		return { checker, clientAnswers, model, options, map, words: `--model ${quoted(model)}${mapWords}` };
	}
	const optionWords = optionsText === undefined ? '' : ` --options ${quoted(optionsText)}`;
	const words = `${optionWords}${mapWords}`;
	const judgeOf = (name: string): ChosenChecker => {
		const chosen = modelNamed(name, registry);
		const checker = findByName(registry.checkers, chosen.checker, 'checker');
		const all = { ...chosen.options, ...options };
		const own = { checker, clientAnswers, read: chosen.read, map };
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

/** Loads the function of `--map ./map.mjs`, or validates the rules of `--map fetch=read`. */
async function mapOf(text: string): Promise<OperationMap> {
	if (!/\.[cm]?[jt]s$/.test(text)) {
		parseMapRules(text);
		return text;
	}
	const exported = await importModule(text, 'map');
	if (typeof exported === 'function') return exported as MapFunction;
	throw new UsageError(`Expected ${text} to export a function as its default, got ${typeof exported}`);
}
