package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Command;

/**
 * The latest ballot and value that an acceptor accepted in a slot.
 *
 * @param ballot {@link Ballot#NONE} when the server did not accept the value but learned that it
 *     was chosen
 */
public record Acceptance(Ballot ballot, Command value) {}
