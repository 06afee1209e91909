import pg from 'pg';

const pool = new pg.Pool({ host: 'db', user: 'postgres' }).on('error', console.error);

export async function POST() {
	const { rows } = await pool.query('INSERT INTO tickets DEFAULT VALUES RETURNING id');
	return Response.json(rows[0]);
}
