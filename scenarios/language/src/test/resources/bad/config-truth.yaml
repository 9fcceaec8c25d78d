system: { protocol: toy, config: { preVote: yes } }
