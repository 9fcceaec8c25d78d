system: toy
