import { defineConfig } from 'vitepress';

const group = (text, links) => ({ text, items: Object.entries(links).map(([text, link]) => ({ text, link })) });

export default defineConfig({
	title: 'Faultline',
	description: 'Fault-injection testing for distributed systems: simulate, break, check, replay, explain.',
	base: process.env.SITE_BASE ?? '/',
	srcDir: 'content',
	outDir: 'dist',
	cacheDir: '.cache/vitepress',
	head: [['link', { rel: 'icon', href: 'data:,' }]],
	// These are static files, not pages.
	ignoreDeadLinks: [/\/(runs|api)\//],
	markdown: {
		// The pages are also read on GitHub, so `<id>` and `{{` are text.
		html: false,
		theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
		config(markdown) {
			const inline = markdown.renderer.rules.code_inline;
			markdown.renderer.rules.code_inline = (...parts) => inline(...parts).replace('<code', '<code v-pre');
		},
	},
	themeConfig: {
		search: { provider: 'local' },
		outline: [2, 3],
		nav: [
			{ text: 'Docs', link: '/docs/getting-started' },
			{ text: 'Gallery', link: '/gallery' },
			{ text: 'Bugs found', link: '/docs/bugs-found' },
			{ text: 'API', link: '/api/index.html', target: '_self' },
		],
		sidebar: [
			group('Start', {
				Overview: '/overview',
				'Getting started': '/docs/getting-started',
				Glossary: '/docs/glossary',
			}),
			group('Test', {
				'Your service': '/docs/test-your-service',
				'Systems in TypeScript': '/systems/',
				'Servers and clusters': '/docs/real-systems',
				'Stacks with workers': '/docs/deployments',
				'Embedded stores': '/docs/stores',
				'Any command': '/docs/exec',
				Histories: '/docs/check-a-history',
				Faults: '/docs/faults',
				Checkers: '/checkers/',
			}),
			group('Find and fix', {
				Campaigns: '/docs/campaigns',
				Results: '/docs/results',
				Failures: '/docs/failures',
				CI: '/docs/ci',
			}),
			group('Reference', {
				Commands: '/docs/cli',
				Syscalls: '/docs/syscalls',
				Nemeses: '/nemeses/',
				Mutants: '/systems/reference/',
				Architecture: '/docs/architecture',
				Changelog: '/CHANGELOG',
			}),
		],
	},
});
