package dev.faultline.fault;

import dev.faultline.network.Endpoint;
import dev.faultline.network.LinkFilter;

/** A link filter that records whether it ever matched, to detect faults that had no effect. */
final class TrackedLinkFilter implements LinkFilter {
  private final LinkFilter links;
  private boolean touched;

  TrackedLinkFilter(LinkFilter links) {
    this.links = links;
  }

  @Override
  public boolean covers(Endpoint from, Endpoint to) {
    if (!links.covers(from, to)) {
      return false;
    }
    touched = true;
    return true;
  }

  @Override
  public boolean includes(Endpoint from, Endpoint to) {
    return links.covers(from, to);
  }

  /** Returns why the fault had no effect, or an empty string if it matched a message. */
  String skipped() {
    return touched ? "" : "it hit no message";
  }
}
