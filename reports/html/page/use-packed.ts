import { useEffect, useState } from 'preact/hooks';

const nothing: readonly never[] = [];

/** Unpacks an array that is embedded as gzipped, base64-encoded JSON. It is empty until then. */
export function usePacked<Item>(packed: string): readonly Item[] {
	const [items, setItems] = useState<readonly Item[]>(nothing);
	useEffect(() => void unpack<Item>(packed).then(setItems), []);
	return items;
}

async function unpack<Item>(packed: string): Promise<readonly Item[]> {
	const bytes = Uint8Array.from(atob(packed), (character) => character.charCodeAt(0));
	const text = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
	return JSON.parse(await new Response(text).text()) as readonly Item[];
}
