/** A text whose lines may also break after commas. JSON has no spaces. */
export function Breakable({ text }: { text: string }) {
	return <>{text.split(/(?<=,)(?! )/).flatMap((part, i) => (i === 0 ? [part] : [<wbr key={i} />, part]))}</>;
}
