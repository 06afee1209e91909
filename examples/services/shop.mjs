import { open, readFile } from 'node:fs/promises';
import { createServer } from 'node:http';

const journal = await open('seats.log', 'a');
const seats = await readFile('seats.log', 'utf8');
let sold = Math.max(...seats.split(/\D+/).map(Number)); // A power failure may leave zero bytes.

createServer(async (_request, response) => {
	const seat = sold + 1;
	await journal.appendFile(`${seat}\n`);
	await journal.sync();
	sold = seat;
	response.end(String(seat));
}).listen(8080);
