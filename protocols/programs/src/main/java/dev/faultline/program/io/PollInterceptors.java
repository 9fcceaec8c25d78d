package dev.faultline.program.io;

import dev.faultline.program.kernel.DescriptorTable;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.SimulatedKernel;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** poll(2), epoll(7), eventfd(2) and pipe(2): what the JDK's selectors are made of. */
public final class PollInterceptors {

  private static final String EPOLL = "sun.nio.ch.EPoll.";
  private static final String UTIL = "sun.nio.ch.IOUtil.";
  private static final String POLLER = "sun.nio.ch.Poller.";
  private static final int EPOLL_CTL_DEL = 2;

  private final SimulatedKernel kernel;
  private final DescriptorTable descriptors;

  public PollInterceptors(SimulatedKernel kernel) {
    this.kernel = kernel;
    this.descriptors = kernel.descriptors();
  }

  @InterceptsJdkMethod("sun.nio.ch.Net.poll")
  int poll(FileDescriptor fd, int events, long timeoutMillis) {
    return descriptors.get(fd).await(events, TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
  }

  @InterceptsJdkMethod(EPOLL + "create")
  int create() throws IOException {
    return descriptors.add(new Epoll(kernel));
  }

  @InterceptsJdkMethod(EPOLL + "ctl")
  int control(int instance, int operation, int fd, int events) {
    Epoll epoll = (Epoll) descriptors.get(instance);
    if (operation == EPOLL_CTL_DEL) {
      epoll.unwatch(fd);
    } else {
      epoll.watch(fd, descriptors.get(fd), events);
    }
    return 0;
  }

  @InterceptsJdkMethod(EPOLL + "wait")
  int await(int instance, long address, int capacity, int timeoutMillis) {
    Epoll epoll = (Epoll) descriptors.get(instance);
    return epoll.await(FileDescriptorTarget.POLLIN, TimeUnit.MILLISECONDS.toNanos(timeoutMillis))
            == FileDescriptorTarget.POLLIN
        ? epoll.collect(address, capacity)
        : 0;
  }

  @InterceptsJdkMethod("sun.nio.ch.EventFD.eventfd0")
  int newEvent() throws IOException {
    return descriptors.add(new PipeEnd(kernel));
  }

  @InterceptsJdkMethod({"sun.nio.ch.EventFD.set0", UTIL + "write1"})
  int signal(int fd) throws IOException {
    return descriptors.get(fd).write(ByteBuffer.allocate(1));
  }

  @InterceptsJdkMethod(UTIL + "drain1")
  int drainOne(int fd) throws IOException {
    return Math.max(0, descriptors.get(fd).read(ByteBuffer.allocate(1)));
  }

  @InterceptsJdkMethod(UTIL + "drain")
  boolean drain(int fd) throws IOException {
    boolean any = false;
    while (drainOne(fd) > 0) {
      any = true;
    }
    return any;
  }

  @InterceptsJdkMethod(UTIL + "makePipe")
  long newPipe(boolean blocking) throws IOException {
    PipeEnd source = new PipeEnd(kernel);
    PipeEnd sink = new PipeEnd(kernel);
    source.connect(sink);
    source.setBlocking(blocking);
    sink.setBlocking(blocking);
    return ((long) descriptors.add(source) << Integer.SIZE) | descriptors.add(sink);
  }

  /** Parks one of the guest's own virtual threads, which polls again when it wakes. */
  @InterceptsJdkMethod(POLLER + "poll")
  void park(int fd, int events, long nanos, BooleanSupplier isOpen) {
    FileDescriptorTarget descriptor = descriptors.get(fd);
    if (isOpen.getAsBoolean() && descriptor.poll(events) == 0) {
      Thread thread = Thread.currentThread();
      Runnable unpark = () -> LockSupport.unpark(thread);
      descriptor.addListener(unpark);
      if (nanos > 0) {
        LockSupport.parkNanos(nanos);
      } else {
        LockSupport.park();
      }
      descriptor.removeListener(unpark);
    }
  }

  @InterceptsJdkMethod(POLLER + "pollSelector")
  void parkOnSelector(int fd, long nanos) {
    park(fd, FileDescriptorTarget.POLLIN, nanos, () -> true);
  }

  @InterceptsJdkMethod(POLLER + "stopPoll")
  void unparkAll(int fd) {
    descriptors.get(fd).changed();
  }
}
