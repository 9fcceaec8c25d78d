package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.NetworkSection.Link;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class ShadowedLinksTest {
  @Provide
  Arbitrary<List<Link>> links() {
    Arbitrary<List<NodeId>> side =
        Arbitraries.of("a", "b", "c").map(NodeId::of).list().ofMaxSize(3);
    return Combinators.combine(side, side).as(ShadowedLinksTest::link).list().ofMaxSize(5);
  }

  private static Link link(List<NodeId> from, List<NodeId> to) {
    return new Link(
        from,
        to,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Property(seed = "1", tries = 300)
  void anEntryIsEffectiveUnlessAnEarlierOneMatchesAllItsLinks(@ForAll("links") List<Link> links) {
    List<Link> effective =
        IntStream.range(0, links.size())
            .filter(i -> links.subList(0, i).stream().noneMatch(it -> covers(it, links.get(i))))
            .mapToObj(links::get)
            .toList();

    ShadowedLinks found = new ShadowedLinks(links);

    assertThat(found.effective()).isEqualTo(effective);
    assertThat(found.diagnostics()).hasSize(links.size() - effective.size());
  }

  private static boolean covers(Link wide, Link narrow) {
    return covers(wide.from(), narrow.from()) && covers(wide.to(), narrow.to());
  }

  private static boolean covers(List<NodeId> wide, List<NodeId> narrow) {
    return wide.isEmpty() || (!narrow.isEmpty() && wide.containsAll(narrow));
  }
}
