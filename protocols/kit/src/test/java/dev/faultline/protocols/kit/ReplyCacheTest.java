package dev.faultline.protocols.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplyCacheTest {
  private final ReplyCache<String> cache = new ReplyCache<>(2);

  private static RequestId id(String client, long number) {
    return new RequestId(new Session(NodeId.of(client), 1), number);
  }

  @Test
  void aRequestBeginsOnce() {
    assertThat(cache.begin(id("c1", 2))).isTrue();
    assertThat(cache.begin(id("c1", 2))).isFalse();
    assertThat(cache.begin(id("c1", 1))).isFalse();
    assertThat(cache.reply(id("c1", 2))).isEmpty();
  }

  @Test
  void keepsTheReplyWithTheHighestNumber() {
    cache.complete(id("c1", 2), "new");
    cache.complete(id("c1", 1), "old");

    assertThat(cache.reply(id("c1", 2))).contains("new");
    assertThat(cache.reply(id("c1", 1))).isEmpty();
    assertThat(cache.begin(id("c1", 2))).isFalse();
  }

  @Test
  void requestsInProgressNeitherEvictNorReorderReplies() {
    cache.begin(id("c2", 1));
    cache.complete(id("c1", 1), "a");
    cache.complete(id("c2", 1), "b");
    cache.begin(id("c3", 1));

    assertThat(cache.snapshot(Map::entry))
        .containsExactly(Map.entry(id("c1", 1), "a"), Map.entry(id("c2", 1), "b"));
  }

  @Test
  void aRestoredCacheStillEvictsTheLeastRecentlyUsedSession() {
    cache.complete(id("c1", 1), "a");
    cache.complete(id("c2", 1), "b");
    cache.complete(id("c1", 2), "c");
    ReplyCache<String> restored = new ReplyCache<>(2);
    cache
        .snapshot(Map::entry)
        .forEach(entry -> restored.complete(entry.getKey(), entry.getValue()));
    restored.complete(id("c3", 1), "d");

    assertThat(restored.begin(id("c1", 2))).isFalse();
    assertThat(restored.reply(id("c2", 1))).isEmpty();
  }

  @Test
  void aSessionIsKeptUntilHalfTheCapacityHasCompletedAfterIt() {
    for (int earlier = 0; earlier < 10; earlier++) {
      ReplyCache<String> ten = new ReplyCache<>(10);
      ten.complete(id("c1", 1), "first");
      for (int i = 0; i < earlier; i++) {
        ten.complete(id("earlier" + i, 1), "other");
      }
      ten.complete(id("c1", 2), "second");
      for (int i = 0; i < 4; i++) {
        ten.complete(id("later" + i, 1), "other");
      }

      assertThat(ten.reply(id("c1", 2))).as("%d earlier sessions", earlier).contains("second");
    }
  }

  @Test
  void snapshotsKeepTheOrderOfFirstCompletionWhileThereIsRoom() {
    ReplyCache<String> large = new ReplyCache<>();
    large.complete(id("c1", 1), "a");
    large.complete(id("c2", 1), "b");
    large.complete(id("c1", 2), "c");

    assertThat(large.<String>snapshot((id, reply) -> reply)).containsExactly("c", "b");
  }

  @Test
  void aLaterRequestStaysInProgressWhenAnEarlierOneCompletes() {
    cache.begin(id("c1", 1));
    cache.begin(id("c1", 2));
    cache.complete(id("c1", 1), "a");

    assertThat(cache.begin(id("c1", 2))).isFalse();
  }
}
