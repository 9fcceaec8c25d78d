package dev.faultline.program.wire;

import dev.faultline.trace.CallSite;
import java.util.List;

/**
 * What a node wants to know about the code that runs in one event.
 *
 * @param awaited the sites at which the process reports {@link ProcessOutputAction.Reached}
 * @param isProfiling whether it reports {@link ProcessOutputAction.Visited}
 */
public record CallWatch(List<CallSite> awaited, boolean isProfiling) {
  public static final CallWatch NONE = new CallWatch(List.of(), false);
}
