import { createContext } from 'preact';
import { useMemo } from 'preact/hooks';
import type { OperationRow, OperationTableData } from '../report-data.ts';
import { usePacked } from './use-packed.ts';

/** Operations by the index of their invocation; empty until they are unpacked. */
export const Operations = createContext<ReadonlyMap<number, OperationRow>>(new Map());

/** Unpacks the embedded operations. */
export function useOperations({ packed }: OperationTableData): ReadonlyMap<number, OperationRow> {
	const rows = usePacked<OperationRow>(packed);
	return useMemo(() => new Map(rows.map((row) => [row[0], row])), [rows]);
}
