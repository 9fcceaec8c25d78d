package dev.faultline.program.worker;

import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.fs.FileAttributeInterceptors;
import dev.faultline.program.fs.FileChannelInterceptors;
import dev.faultline.program.fs.FileStreamInterceptors;
import dev.faultline.program.fs.FileSystem;
import dev.faultline.program.fs.JavaIoFileInterceptors;
import dev.faultline.program.fs.MmapInterceptors;
import dev.faultline.program.fs.NioFileInterceptors;
import dev.faultline.program.io.FileDescriptorInterceptors;
import dev.faultline.program.io.PollInterceptors;
import dev.faultline.program.io.StandardStreams;
import dev.faultline.program.kernel.BusyThreadFinder;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.loader.ClassInitializer;
import dev.faultline.program.loader.ClassLoaderInterceptors;
import dev.faultline.program.loader.ClassPath;
import dev.faultline.program.loader.GuestClassLoader;
import dev.faultline.program.net.DatagramInterceptors;
import dev.faultline.program.net.DnsInterceptors;
import dev.faultline.program.net.HostTable;
import dev.faultline.program.net.SocketInterceptors;
import dev.faultline.program.net.TcpStack;
import dev.faultline.program.net.UdpStack;
import dev.faultline.program.runtime.AssertStatementInterceptors;
import dev.faultline.program.runtime.EnvironmentInterceptors;
import dev.faultline.program.runtime.FlightRecorderInterceptors;
import dev.faultline.program.runtime.JmxInterceptors;
import dev.faultline.program.runtime.MemoryInterceptors;
import dev.faultline.program.runtime.NativeCodeInterceptors;
import dev.faultline.program.runtime.ProcessLifecycle;
import dev.faultline.program.runtime.ProcessTableInterceptors;
import dev.faultline.program.runtime.RandomInterceptors;
import dev.faultline.program.runtime.SignalInterceptors;
import dev.faultline.program.runtime.ThreadInterceptors;
import dev.faultline.program.runtime.ThreadMxBeanInterceptors;
import dev.faultline.program.wire.CallWatch;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.ProcessSpec;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.util.List;
import java.util.Optional;

/** One process of a guest: it handles an event by running threads until they are blocked. */
final class GuestProcess {

  private final SimulatedKernel kernel;
  private final ClassPath classPath;
  private final GuestClassLoader loader;
  private final ClassInitializer classes;
  private final TcpStack network;
  private final UdpStack datagrams;
  private final FileSystem files;
  private final MemoryInterceptors memory;
  private final ProcessLifecycle lifecycle;
  private final SignalInterceptors signals;
  private final ClientDriver client;
  private final GuestProcessBridge bridge;

  GuestProcess(WorkerRequest start, ProcessInputEvent.Start input, ClassPath classPath) {
    ProcessSpec spec = input.spec();
    this.kernel = new SimulatedKernel(spec, start.seed());
    kernel.timers().advanceTo(start.nanoTime(), start.epochNanos());
    this.classPath = classPath;
    this.loader = classPath.acquire(spec.entryPoint());
    this.classes = new ClassInitializer(kernel, loader);
    HostTable hosts = new HostTable(spec);
    this.memory = new MemoryInterceptors(spec.memory().heapBytes());
    this.network = new TcpStack(kernel, hosts);
    this.datagrams = new UdpStack(kernel, hosts);
    this.files = new FileSystem(kernel, input.files(), classPath.readableRoots());
    StandardStreams streams = new StandardStreams(kernel);
    this.lifecycle = new ProcessLifecycle(kernel, loader, streams, network);
    this.signals = new SignalInterceptors(kernel, lifecycle);
    this.client = new ClientDriver(kernel, lifecycle, loader);
    InterceptorRegistry handlers =
        new InterceptorRegistry(
            new FileAttributeInterceptors(files),
            new FileChannelInterceptors(kernel, files),
            new JavaIoFileInterceptors(files),
            new MmapInterceptors(kernel, files),
            new NioFileInterceptors(kernel, files),
            new FileStreamInterceptors(files),
            new FileDescriptorInterceptors(kernel),
            new EnvironmentInterceptors(kernel),
            new AssertStatementInterceptors(spec),
            lifecycle,
            new ClassLoaderInterceptors(kernel, loader),
            new JmxInterceptors(kernel),
            memory,
            signals,
            new NativeCodeInterceptors(kernel, memory),
            new FlightRecorderInterceptors(kernel),
            new ProcessTableInterceptors(kernel),
            new ThreadMxBeanInterceptors(kernel),
            new DatagramInterceptors(kernel, datagrams),
            new DnsInterceptors(kernel, hosts),
            new PollInterceptors(kernel),
            new RandomInterceptors(kernel),
            new SocketInterceptors(kernel, network, datagrams),
            streams,
            new ThreadInterceptors(kernel));
    this.bridge = new GuestProcessBridge(kernel, handlers, classes, memory);
  }

  WorkerResponse handle(WorkerRequest request) {
    if (!(request.input() instanceof ProcessInputEvent.Continue)) {
      resetProbe();
    }
    enter(request.watch());
    try {
      if (request.input() instanceof ProcessInputEvent.DumpThreads) {
        return new WorkerResponse(
            List.of(new ProcessOutputAction.BusyThreads(BusyThreadFinder.of(kernel.scheduler()))),
            WorkerResponse.NEVER);
      }
      run(request);
      Optional<ProcessOutputAction> question = kernel.callSites().question();
      if (question.isPresent()) {
        return new WorkerResponse(List.of(question.get()), WorkerResponse.NEVER);
      }
      files.flush();
      network.flush();
      return new WorkerResponse(kernel.takeOutputs(), kernel.scheduler().nextWake());
    } finally {
      InstrumentationHooks.exit();
    }
  }

  private void run(WorkerRequest request) {
    if (request.input() instanceof ProcessInputEvent.Continue answer) {
      kernel.callSites().answer(answer);
      return;
    }
    kernel.timers().advanceTo(request.nanoTime(), request.epochNanos());
    files.setFull(request.isDiskFull());
    apply(request.input());
    kernel.scheduler().run(request.seed());
  }

  private void apply(ProcessInputEvent input) {
    switch (input) {
      case ProcessInputEvent.Start start -> {
        if (!start.spec().isClient()) {
          lifecycle.startMain();
        }
      }
      case ProcessInputEvent.Synced result -> files.synced(result);
      case ProcessInputEvent.Wake wake -> {}
      case ProcessInputEvent.Receive receive -> network.receive(receive.peer(), receive.segment());
      case ProcessInputEvent.ReceiveUdp receive ->
          datagrams.receive(receive.peer(), receive.packet());
      case ProcessInputEvent.Disconnect disconnect -> network.disconnect(disconnect.peer());
      case ProcessInputEvent.Invoke invoke -> client.invoke(invoke);
      case ProcessInputEvent.Stop stop -> signals.terminate();
      case ProcessInputEvent.Resume state -> kernel.callSites().resume(state);
      case ProcessInputEvent.Continue answer ->
          throw new IllegalArgumentException("a process cannot handle Continue as an event");
      case ProcessInputEvent.DumpThreads answeredWithoutRunning -> {}
      case ProcessInputEvent.Destroy destroy ->
          throw new IllegalArgumentException("a process cannot handle Destroy as an event");
    }
  }

  GuestClassLoader loader() {
    return loader;
  }

  /** Releases the process; returns false if some of its threads remain. */
  boolean destroy() {
    resetProbe();
    enter(CallWatch.NONE);
    try {
      kernel.kill();
      if (!kernel.scheduler().unwind()) {
        return false;
      }
    } finally {
      InstrumentationHooks.exit();
    }
    bridge.release();
    memory.freeAll();
    files.release();
    classPath.release(kernel.spec().entryPoint(), loader);
    return true;
  }

  /**
   * The JDK keeps the probe of a virtual thread, which selects queues and cells, in its carrier.
   */
  private static void resetProbe() {
    JdkInternals.randomProbe(Thread.currentThread(), 1);
  }

  private void enter(CallWatch watch) {
    kernel.callSites().watch(watch);
    InstrumentationHooks.enter(bridge, classes.initialized());
  }
}
