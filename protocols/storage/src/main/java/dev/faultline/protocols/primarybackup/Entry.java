package dev.faultline.protocols.primarybackup;

import java.util.Optional;

/** A write in the log; the first entry of each epoch has none. */
public record Entry(Position position, Optional<Command> write) {}
