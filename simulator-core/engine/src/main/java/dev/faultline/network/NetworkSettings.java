package dev.faultline.network;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The network settings of a run.
 *
 * @param link the default for links that no class covers
 * @param classes overrides for some links; the first that covers a link applies
 * @param checksums whether corrupted messages are detected and dropped instead of delivered
 * @param geography the regions, zones and racks
 * @param tcp if present, every link is a TCP connection
 * @param delays further delays for some types of messages
 * @param nodeBandwidth the bandwidth shared by all links of a machine, in each direction
 * @param rackBandwidth the bandwidth between a rack and everything outside it, in each direction
 */
public record NetworkSettings(
    LinkSettings link,
    List<LinkClass> classes,
    boolean checksums,
    Geography geography,
    Optional<TcpSettings> tcp,
    List<MessageDelay> delays,
    Optional<Bandwidth> nodeBandwidth,
    Optional<Bandwidth> rackBandwidth) {
  public static final NetworkSettings CALM = of(LinkSettings.CALM);

  public NetworkSettings {
    classes = List.copyOf(classes);
    delays = List.copyOf(delays);
  }

  /** Creates a network without regions, zones and racks. */
  public NetworkSettings(LinkSettings link, List<LinkClass> classes, boolean checksums) {
    this(
        link,
        classes,
        checksums,
        Geography.NONE,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns whether any link loses or corrupts messages even when no fault is injected. */
  public boolean isLossy() {
    return Stream.concat(Stream.of(link), classes.stream().map(LinkClass::settings))
        .anyMatch(each ->
            each.loss().value() > 0 || each.corrupt().value() > 0 || each.burst().isPresent());
  }

  /** Returns whether any link has a bandwidth limit, which applies to {@link Sized} messages. */
  public boolean hasBandwidth() {
    return link.bandwidth().isPresent()
        || hasSharedBandwidth()
        || classes.stream().anyMatch(each -> each.settings().bandwidth().isPresent());
  }

  /** Returns whether any links share a limited bandwidth. */
  public boolean hasSharedBandwidth() {
    return geography.regionBandwidth().isPresent()
        || nodeBandwidth.isPresent()
        || rackBandwidth.isPresent();
  }

  /** Returns a network with checksums in which all links have these settings. */
  public static NetworkSettings of(LinkSettings link) {
    return new NetworkSettings(link, List.of(), true);
  }
}
