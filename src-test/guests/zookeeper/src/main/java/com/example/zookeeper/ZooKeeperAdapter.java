package com.example.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.faultline.program.ClientAdapter;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** A linearizable key-value store on ZooKeeper's own client, with a znode for each key. */
public final class ZooKeeperAdapter implements ClientAdapter<KvOperation, KvResult> {
  private static final int SESSION_TIMEOUT_MILLIS = 10_000;
  private static final int ANY_VERSION = -1;

  private final String connectString;
  private final Semaphore stateChanges = new Semaphore(0);
  private ZooKeeper session;

  public ZooKeeperAdapter(List<String> servers) {
    connectString = servers.stream().map(host -> host + ":2181").collect(joining(","));
  }

  @Override
  public KvResult invoke(KvOperation operation) throws Exception {
    String path = "/" + operation.key();
    return switch (operation) {
      case KvOperation.Get get -> new KvResult.Found(read(path, new Stat()));
      case KvOperation.Put put -> {
        put(path, put.value());
        yield new KvResult.Written();
      }
      case KvOperation.Append append -> {
        update(path, old -> Optional.of(old.orElse("") + append.value()));
        yield new KvResult.Written();
      }
      case KvOperation.CompareAndSet cas ->
          new KvResult.Swapped(
              update(path, old -> old.filter(cas.expected()::equals).map(same -> cas.value())));
    };
  }

  /**
   * A server answers reads from its own copy, and {@code sync} does not ask a quorum. A transaction
   * does, so one that changes nothing precedes the read in the same session.
   */
  private Optional<String> read(String path, Stat stat) throws Exception {
    while (true) {
      ZooKeeper client = connected();
      try {
        client.multi(List.of(Op.check("/", ANY_VERSION)));
        return Optional.of(new String(client.getData(path, false, stat), UTF_8));
      } catch (KeeperException.NoNodeException e) {
        return Optional.empty();
      } catch (KeeperException.ConnectionLossException
          | KeeperException.SessionExpiredException e) {
        // A read can be repeated. A write cannot, because it may have taken effect.
      }
    }
  }

  private void put(String path, String value) throws Exception {
    boolean written = false;
    while (!written) {
      written = replace(path, value, ANY_VERSION) || create(path, value);
    }
  }

  /** Changes a value atomically, or returns false if the change has no result. */
  private boolean update(String path, UnaryOperator<Optional<String>> change) throws Exception {
    while (true) {
      Stat stat = new Stat();
      Optional<String> old = read(path, stat);
      Optional<String> next = change.apply(old);
      if (next.isEmpty()) {
        return false;
      }
      if (old.isEmpty() ? create(path, next.get()) : replace(path, next.get(), stat.getVersion())) {
        return true;
      }
    }
  }

  private boolean create(String path, String value) throws Exception {
    try {
      connected()
          .create(path, value.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      return true;
    } catch (KeeperException.NodeExistsException e) {
      return false;
    }
  }

  private boolean replace(String path, String value, int version) throws Exception {
    try {
      connected().setData(path, value.getBytes(UTF_8), version);
      return true;
    } catch (KeeperException.NoNodeException | KeeperException.BadVersionException e) {
      return false;
    }
  }

  /** Waits for a connection, so that fewer writes have an unknown outcome. */
  private ZooKeeper connected() throws IOException, InterruptedException {
    while (true) {
      if (session == null || !session.getState().isAlive()) {
        session =
            new ZooKeeper(connectString, SESSION_TIMEOUT_MILLIS, event -> stateChanges.release());
      }
      if (session.getState().isConnected()) {
        return session;
      }
      stateChanges.acquire();
    }
  }
}
