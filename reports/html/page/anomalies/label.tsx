import type { LabelPart } from '../../report-data.ts';

/** A label within a sentence. Differences from other operations are bold. */
export function Label({ parts }: { parts: readonly LabelPart[] }) {
	return <code>{parts.map(({ text, differs }, index) => (differs ? <strong key={index}>{text}</strong> : text))}</code>;
}

/** A label within an SVG. */
export function SvgLabel({ parts }: { parts: readonly LabelPart[] }) {
	return (
		<>
			{parts.map(({ text, differs }, index) => (
				<tspan key={index} class={differs ? 'differs' : ''}>
					{text}
				</tspan>
			))}
		</>
	);
}
