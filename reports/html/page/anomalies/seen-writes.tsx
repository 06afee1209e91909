import type { CycleData } from '../../report-data.ts';
import { Label } from './label.tsx';

/** What one transaction wrote beside what another one read: the difference that no order of the two explains. */
export function SeenWrites({ cycle: { transactions, seen } }: { cycle: CycleData }) {
	return (
		<table class="seen-writes">
			<thead>
				<tr>
					<th scope="col">One transaction wrote</th>
					<th scope="col">Another one read</th>
					<th scope="col">The write was</th>
				</tr>
			</thead>
			<tbody>
				{seen.map(({ writer, reader, write, read, isSeen }, index) => (
					<tr key={index} class={isSeen ? 'seen' : 'missed'}>
						<td>
							<b>{transactions[writer]?.name}</b> <code>{write}</code>
						</td>
						<td>
							<b>{transactions[reader]?.name}</b> <Label parts={read} />
						</td>
						<td>{isSeen ? '✓ seen' : '✗ missed'}</td>
					</tr>
				))}
			</tbody>
		</table>
	);
}
