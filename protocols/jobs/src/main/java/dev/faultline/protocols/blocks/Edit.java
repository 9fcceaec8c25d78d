package dev.faultline.protocols.blocks;

import dev.faultline.protocols.kit.RequestId;
import java.util.Optional;

/**
 * An entry of the edit log. It is validated when it is applied, so every name node gets the same
 * result.
 *
 * @param request empty if the name node itself made the change
 * @param oldestOpen the client retries none of its requests below this number
 */
public record Edit(Optional<RequestId> request, long oldestOpen, NameNodeCall.Mutation mutation) {}
