package dev.faultline.protocols.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.coordination.TreeAnswer.News;
import dev.faultline.testkit.FakeContext;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientWatchesTest {
  private final List<String> heard = new ArrayList<>();
  private final ClientWatches watchers =
      new ClientWatches(new FakeContext<>("c1"), new CoordinationRules(), 1);
  private final Notice first = watched(1, "/a", 10);
  private final Notice second = watched(2, "/b", 20);

  private Notice watched(long number, String path, long revision) {
    Watch watch = Watch.entry(EntryPath.parse(path));
    watchers.add(watch, () -> heard.add(path));
    return new Notice(number, watch, revision);
  }

  @Test
  void aNoticeWaitsForEarlierOnesAndIsHandedOnOnce() {
    watchers.receive(second);
    watchers.deliverUpTo(Long.MAX_VALUE);
    assertThat(heard).isEmpty();

    watchers.catchUp(new News(20, List.of(first, second)));
    watchers.receive(first);
    watchers.deliverUpTo(Long.MAX_VALUE);

    assertThat(heard).containsExactly("/a", "/b");
    assertThat(watchers.delivered()).isEqualTo(2);
  }

  @Test
  void aNoticeOfALaterChangeComesAfterAnEarlierAnswer() {
    watchers.receive(second);

    watchers.catchUp(new News(15, List.of(first)));

    assertThat(heard).containsExactly("/a");
  }

  @Test
  void theEndOfTheSessionWakesThoseWhoStillWait() {
    watchers.catchUp(new News(15, List.of(first)));

    watchers.wakeAll();

    assertThat(heard).containsExactly("/a", "/b");
  }
}
