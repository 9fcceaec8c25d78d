system: &system { protocol: toy }
about: *sytem
