package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Command;
import org.apiguardian.api.API;

/**
 * The latest ballot and value that an acceptor accepted in a slot.
 *
 * @param ballot {@link Ballot#NONE} when the server did not accept the value but learned that it
 *     was chosen
 */
@API(status = API.Status.STABLE)
public record Acceptance(Ballot ballot, Command value) {}
