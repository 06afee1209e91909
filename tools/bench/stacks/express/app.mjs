import express from 'express';
import { Sequelize } from 'sequelize';

const Ticket = new Sequelize('postgres://postgres@db/postgres').define('ticket', {}, { timestamps: false });

express()
	.post('/ids', async (_, response) => response.json(await Ticket.create()))
	.listen(8080);
