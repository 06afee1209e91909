import { asyncClient } from 'faultline/model';

export default asyncClient(({ home, connect }) => {
	let connection;
	return {
		async invoke() {
			try {
				connection ??= await connect(home);
			} catch (error) {
				return { type: 'fail', error: String(error) };
			}
			connection.write('\n');
			const value = await connection.readLine();
			return value === undefined ? { type: 'info', error: 'disconnected' } : { type: 'ok', value };
		},
		close: () => connection?.close(),
	};
});
