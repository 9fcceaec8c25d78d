package dev.faultline.program.net;

import static dev.faultline.program.InGuest.bytes;
import static dev.faultline.program.InGuest.inBackground;
import static dev.faultline.program.InGuest.millisOf;
import static dev.faultline.program.InGuest.pattern;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.GuestTest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.InterruptedByTimeoutException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;

@Tag("system")
class ChannelsTest {

  private static InetSocketAddress address() {
    return new InetSocketAddress("n1", 7);
  }

  @GuestTest
  void aSelectorFollowsAConnectionThroughFullBuffers() throws Exception {
    Selector selector = Selector.open();
    ServerSocketChannel listener =
        ServerSocketChannel.open().setOption(StandardSocketOptions.SO_RCVBUF, 4096).bind(address());
    SelectionKey accepting =
        listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    assertThat(listener.accept()).isNull();
    SocketChannel client = SocketChannel.open().setOption(StandardSocketOptions.SO_SNDBUF, 4096);
    SelectionKey key = client.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
    assertThat(client.connect(address())).isFalse();
    assertThat(select(selector)).contains(accepting);
    SocketChannel server = listener.accept();
    assertThat(select(selector)).containsExactly(key);
    assertThat(client.finishConnect()).isTrue();

    key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
    assertThat(
            client.write(new ByteBuffer[] {ByteBuffer.allocate(5000), ByteBuffer.allocate(5000)}))
        .isEqualTo(8192);
    assertThat(client.write(bytes("x"))).isEqualTo(0);
    assertThat(select(selector)).isEmpty();
    server.socket().getInputStream().skipNBytes(8192);
    assertThat(select(selector)).map(SelectionKey::readyOps).containsExactly(SelectionKey.OP_WRITE);

    key.interestOps(SelectionKey.OP_READ);
    server.close();
    assertThat(select(selector)).containsExactly(key);
    assertThat(select(selector)).as("level-triggered").containsExactly(key);
    assertThat(client.read(ByteBuffer.allocate(1))).isEqualTo(-1);
    client.close();
    assertThat(select(selector)).isEmpty();
  }

  private static List<SelectionKey> select(Selector selector) throws IOException {
    List<SelectionKey> ready = new ArrayList<>();
    selector.select(ready::add, 100);
    return ready;
  }

  @GuestTest
  void aRefusalIsSelected() throws Exception {
    Selector selector = Selector.open();
    SocketChannel client = SocketChannel.open();
    client.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
    client.connect(address());
    assertThat(selector.select()).isEqualTo(1);
    assertThatThrownBy(() -> client.finishConnect()).isInstanceOf(ConnectException.class);
  }

  @GuestTest
  void aSelectEndsByTimeoutWakeupInterruptOrClose() throws Exception {
    for (Thread.Builder kind : List.<Thread.Builder>of(Thread.ofPlatform(), Thread.ofVirtual())) {
      Selector selector = Selector.open();
      Thread selecting =
          inBackground(
              kind,
              () -> {
                for (long millis : List.of(100, 50, 20, 10)) {
                  assertThat(millisOf(() -> selector.select(100))).isEqualTo(millis);
                  assertThat(Thread.interrupted()).isEqualTo(millis == 20);
                }
              });
      Thread.sleep(150);
      selector.wakeup();
      Thread.sleep(20);
      selecting.interrupt();
      Thread.sleep(10);
      selector.close();
      selecting.join();
    }
  }

  @GuestTest
  void anInterruptClosesABlockedChannel() throws Exception {
    ServerSocketChannel.open().bind(address());
    for (Thread.Builder kind : List.<Thread.Builder>of(Thread.ofPlatform(), Thread.ofVirtual())) {
      SocketChannel client = SocketChannel.open(address());
      Thread reader =
          inBackground(
              kind,
              () ->
                  assertThatThrownBy(() -> client.read(ByteBuffer.allocate(1)))
                      .isInstanceOf(ClosedByInterruptException.class));
      Thread.sleep(10);
      reader.interrupt();
      reader.join();
      assertThat(client.isOpen()).isFalse();
    }
  }

  @GuestTest("system.config.partialReads=0%")
  void aScatteringReadReturnsTheDataBeforeAReset() throws Exception {
    ServerSocketChannel listener = ServerSocketChannel.open().bind(address());
    SocketChannel client = SocketChannel.open(address());
    try (SocketChannel server = listener.accept()) {
      server.setOption(StandardSocketOptions.SO_LINGER, 0).write(bytes("ab"));
    }
    Thread.sleep(1);
    ByteBuffer[] buffers = {ByteBuffer.allocate(2), ByteBuffer.allocate(2)};
    assertThat(client.read(buffers)).isEqualTo(2);
    assertThatThrownBy(() -> client.read(buffers)).hasMessageContaining("Connection reset");
  }

  @GuestTest
  void asynchronousChannelsInTheDefaultGroup() throws Exception {
    assertThatThrownBy(() -> AsynchronousSocketChannel.open().connect(address()).get())
        .hasMessageContaining("Connection refused");
    AsynchronousServerSocketChannel listener =
        AsynchronousServerSocketChannel.open().bind(address());
    Future<AsynchronousSocketChannel> accepted = listener.accept();
    AsynchronousSocketChannel client = AsynchronousSocketChannel.open();
    client.connect(address()).get();
    inBackground(() -> {
      try (OutputStream out = Channels.newOutputStream(accepted.get())) {
        out.write(pattern(400_000));
      }
    });
    assertThat(Channels.newInputStream(client).readAllBytes()).isEqualTo(pattern(400_000));
  }

  @GuestTest
  void anAsynchronousReadTimesOutAndItsGroupShutsDown() throws Exception {
    ServerSocketChannel.open().bind(address());
    AsynchronousChannelGroup group = AsynchronousChannelGroup.withFixedThreadPool(2, Thread::new);
    AsynchronousSocketChannel client = AsynchronousSocketChannel.open(group);
    client.connect(address()).get();
    CompletableFuture<Object> result = new CompletableFuture<>();
    client.read(
        ByteBuffer.allocate(1),
        3,
        TimeUnit.SECONDS,
        "",
        new CompletionHandler<Integer, String>() {
          @Override
          public void completed(Integer count, String attachment) {
            result.complete(count);
          }

          @Override
          public void failed(Throwable thrown, String attachment) {
            result.complete(thrown);
          }
        });
    assertThat(millisOf(result::get)).isEqualTo(3000);
    assertThat(result.get()).isInstanceOf(InterruptedByTimeoutException.class);
    group.shutdownNow();
    assertThat(group.awaitTermination(1, TimeUnit.SECONDS)).isTrue();
  }

  @GuestTest
  void aPipeBlocksItsWriterAndEnds() throws Exception {
    Pipe pipe = Pipe.open();
    Thread writer =
        inBackground(() -> {
          pipe.sink().write(ByteBuffer.wrap(pattern(100_000)));
          pipe.sink().close();
        });
    assertThat(writer.join(Duration.ofSeconds(1))).isFalse();
    assertThat(Channels.newInputStream(pipe.source()).readAllBytes()).isEqualTo(pattern(100_000));
  }

  @GuestTest
  void aSmallWriteToAPipeIsAtomic() throws Exception {
    Pipe pipe = Pipe.open();
    pipe.sink().configureBlocking(false);
    assertThat(pipe.sink().write(ByteBuffer.allocate(65_535))).isEqualTo(65_535);
    assertThat(pipe.sink().write(bytes("ab"))).isEqualTo(0);
    pipe.source().close();
    assertThatThrownBy(() -> pipe.sink().write(bytes("a"))).hasMessageContaining("Broken pipe");
  }
}
