package dev.faultline.output.terminal;

import dev.faultline.comparison.Side;
import dev.faultline.execution.CompletedRun;
import dev.faultline.network.BurstLoss;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.ShadowedLinks;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Says what the network of a run loses without any fault, and whether that is retransmitted. */
final class NetworkLossFormatter {
  private NetworkLossFormatter() {}

  /** Returns one line for a comparison, or one for each lossy run if they differ. */
  static List<String> of(List<Side> sides) {
    return sides.stream().map(side -> of(side.run())).distinct().count() == 1
        ? of(sides.getFirst().run())
        : sides.stream()
            .flatMap(side -> of(side.run()).stream().map(line -> side.name() + ": " + line))
            .toList();
  }

  /** Returns one line, or none if the network loses nothing. */
  static List<String> of(CompletedRun run) {
    return of(run.scenario().network(), Optional.of(run.retransmits()));
  }

  /** Leaves out whether losses are retransmitted, if that is not known. */
  static List<String> of(NetworkSection network, Optional<Boolean> retransmits) {
    List<NetworkSection.Link> links = new ShadowedLinks(network.links()).effective();
    List<String> parts = new ArrayList<>();
    Share inBursts = network.burst().map(BurstLoss::loss).orElse(Share.NONE);
    add(parts, "lost", network.loss(), links, NetworkSection.Link::loss);
    add(parts, "lost in bursts", inBursts, links, link -> link.burst().map(BurstLoss::loss));
    boolean loses = !parts.isEmpty() || network.checksums();
    add(parts, "corrupted", network.corrupt(), links, NetworkSection.Link::corrupt);
    if (parts.isEmpty()) {
      return List.of();
    }
    if (loses) {
      retransmits.ifPresent(does -> parts.add(does ? "retransmitted by TCP" : "not retransmitted"));
    }
    return List.of(String.join(", ", parts));
  }

  private static void add(
      List<String> parts,
      String fate,
      Share usual,
      List<NetworkSection.Link> links,
      Function<NetworkSection.Link, Optional<Share>> ofLink) {
    List<Share> shares = new ArrayList<>(List.of(usual));
    links.forEach(link -> ofLink.apply(link).ifPresent(shares::add));
    Share most = shares.stream().max(Comparator.comparingDouble(Share::value)).orElseThrow();
    if (!most.isNone()) {
      parts.add(
          (shares.stream().allMatch(most::equals) ? "" : "up to ")
              + NumberFormats.percent(most)
              + (parts.isEmpty() ? " of messages " : " ")
              + fate);
    }
  }
}
