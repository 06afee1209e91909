// Objects that change because of a request to another resource.
import { HttpError } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, integer, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

export default [
	{
		name: 'nested-children',
		hasFiles: true,
		sentence: 'A durable post counts its comments and sums their votes, and DELETE gets 409 while it has comments.',
		setup(api) {
			const tables = durableTables(api, ['posts', 'comments']);
			const commentsOf = (post) => tables.comments.rows().filter((comment) => comment.post_id === post.id);
			const posts = resource(api, '/posts', {
				fields: { title: text },
				required: ['title'],
				readOnly: { comment_count: count, votes: count },
				table: tables.posts,
				view(post) {
					const comments = commentsOf(post);
					return { ...post, comment_count: comments.length, votes: comments.reduce((sum, one) => sum + one.votes, 0) };
				},
				remove: {
					errors: [404, 409],
					handle(request, standard) {
						if (commentsOf(posts.find(request.params.id)).length > 0) throw new HttpError(409, 'it has comments');
						return standard(request);
					},
				},
			});
			resource(api, '/posts/{post_id}/comments', {
				fields: { body: text, votes: { ...count, default: 0 } },
				required: ['body'],
				readOnly: { post_id: integer },
				table: tables.comments,
				common: { params: { post_id: integer }, errors: [404] },
				scope: ({ params }) => ({ post_id: posts.find(params.post_id).id }),
			});
		},
	},
	{
		name: 'references',
		hasFiles: true,
		sentence: 'A durable member shows the current name of its team, and deleting the team sets team_id to null.',
		setup(api) {
			const { teams, members } = durableTables(api, ['teams', 'members']);
			resource(api, '/teams', {
				fields: { name: text },
				table: teams,
				remove: {
					handle(request, standard) {
						const response = standard(request);
						for (const member of members.rows())
							if (member.team_id === Number(request.params.id)) members.put({ ...member, team_id: null });
						return response;
					},
				},
			});
			resource(api, '/members', {
				fields: { name: text, team_id: { ...integer, nullable: true, description: 'The id of a team.' } },
				readOnly: { team_name: { ...text, nullable: true } },
				table: members,
				beforeSave({ team_id = null, ...row }) {
					if (team_id !== null && !teams.get(team_id)) throw new HttpError(422, 'no such team');
					return { ...row, team_id };
				},
				view: (row) => ({ ...row, team_name: teams.get(row.team_id)?.name ?? null }),
			});
		},
	},
];
