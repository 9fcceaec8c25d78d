package dev.faultline.protocols.primarybackup;

import java.util.Optional;

/** A log entry. It holds a write, except for the no-op that begins each epoch. */
public record Entry(Position position, Optional<Command> write) {}
