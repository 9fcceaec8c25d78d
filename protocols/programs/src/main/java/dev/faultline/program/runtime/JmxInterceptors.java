package dev.faultline.program.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import dev.faultline.program.kernel.DescriptorTable;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.SimulatedKernel;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.PlatformManagedObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.NotificationEmitter;
import javax.management.StandardEmitterMBean;
import javax.management.StandardMBean;

/** JMX. The platform's beans describe an idle machine that never collects garbage. */
@SuppressWarnings("DoNotCallSuggester") // Some handlers only refuse.
public final class JmxInterceptors {

  private static final String VM = "sun.management.VMManagementImpl.";
  private static final String OS = "com.sun.management.internal.OperatingSystemImpl.";
  private static final String FACTORY = "java.lang.management.ManagementFactory.";
  private static final String HELPER = "sun.management.ManagementFactoryHelper.";
  private static final int PROCESSORS = 2;

  private final SimulatedKernel kernel;
  private final long startNanos;
  private final long startMillis;

  public JmxInterceptors(SimulatedKernel kernel) {
    this.kernel = kernel;
    this.startNanos = kernel.timers().nanoTime();
    this.startMillis = TimeUnit.NANOSECONDS.toMillis(kernel.timers().epochNanos());
  }

  @PerProcessStatic(FACTORY + "platformMBeanServer")
  MBeanServer server() throws JMException {
    MBeanServer server = MBeanServerFactory.createMBeanServer();
    for (PlatformManagedObject bean :
        List.of(
            ManagementFactory.getClassLoadingMXBean(),
            ManagementFactory.getMemoryMXBean(),
            ManagementFactory.getOperatingSystemMXBean(),
            ManagementFactory.getRuntimeMXBean(),
            ManagementFactory.getThreadMXBean())) {
      server.registerMBean(
          bean instanceof NotificationEmitter emitter
              ? new StandardEmitterMBean(bean, null, true, emitter)
              : new StandardMBean(bean, null, true),
          bean.getObjectName());
    }
    return server;
  }

  @InterceptsJdkMethod({"java.lang.Runtime.availableProcessors", VM + "getAvailableProcessors"})
  int processors() {
    return PROCESSORS;
  }

  @InterceptsJdkMethod({VM + "getStartupTime", "sun.management.RuntimeImpl.getStartTime"})
  long startTime() {
    return startMillis;
  }

  @InterceptsJdkMethod(VM + "getUptime0")
  long uptime() {
    return TimeUnit.NANOSECONDS.toMillis(kernel.timers().nanoTime() - startNanos);
  }

  @InterceptsJdkMethod({
    VM + "getVmArguments",
    FACTORY + "getGarbageCollectorMXBeans",
    FACTORY + "getMemoryPoolMXBeans",
    FACTORY + "getMemoryManagerMXBeans",
    HELPER + "getBufferPoolMXBeans"
  })
  List<Object> none() {
    return List.of();
  }

  /** Serves {@code getPlatformMXBeans}. */
  @InterceptsJdkMethod({
    HELPER + "getGarbageCollectorMXBeans",
    HELPER + "getMemoryPoolMXBeans",
    HELPER + "getMemoryManagerMXBeans"
  })
  List<Object> noPlatformBeans() {
    return List.of();
  }

  @InterceptsJdkMethod("sun.management.MemoryImpl.getMemoryUsage0")
  MemoryUsage memoryUsage() {
    long heap = kernel.spec().memory().heapBytes();
    return new MemoryUsage(heap, heap / 2, heap, heap);
  }

  @InterceptsJdkMethod({
    OS + "getTotalMemorySize",
    OS + "getFreeMemorySize",
    OS + "getCommittedVirtualMemorySize"
  })
  long memory() {
    return 4 * kernel.spec().memory().heapBytes();
  }

  @InterceptsJdkMethod(OS + "getOpenFileDescriptorCount0")
  int openDescriptors() {
    return kernel.descriptors().size();
  }

  @InterceptsJdkMethod(OS + "getMaxFileDescriptorCount0")
  int maxDescriptors() {
    return DescriptorTable.MAX_OPEN;
  }

  @InterceptsJdkMethod({
    OS + "getProcessCpuTime0",
    OS + "getProcessCpuLoad",
    OS + "getCpuLoad",
    OS + "getTotalSwapSpaceSize",
    OS + "getFreeSwapSpaceSize",
    "sun.management.BaseOperatingSystemImpl.getSystemLoadAverage",
    "jdk.internal.platform.CgroupMetrics.isUseContainerSupport",
    VM + "getTotalClassCount",
    VM + "getUnloadedClassCount",
    VM + "getTotalCompileTime",
    VM + "getVerboseClass",
    VM + "getVerboseGC",
    VM + "isThreadCpuTimeEnabled",
    VM + "isThreadAllocatedMemoryEnabled",
    VM + "isThreadContentionMonitoringEnabled"
  })
  int zero() {
    return 0;
  }

  /** Libraries ask for the layout of objects, which is the worker's, and for limits of memory. */
  @InterceptsJdkMethod("com.sun.management.internal.HotSpotDiagnostic.getVMOption")
  VMOption option(Object bean, String name) {
    kernel.calls().requireAvailable();
    String value =
        switch (name) {
          case "CompactStrings",
              "ObjectAlignmentInBytes",
              "UseCompactObjectHeaders",
              "UseCompressedClassPointers",
              "UseCompressedOops" ->
              RealMachineAccess.call(() -> ((HotSpotDiagnosticMXBean) bean).getVMOption(name))
                  .getValue();
          case "MaxHeapSize" -> Long.toString(kernel.spec().memory().heapBytes());
          case "MaxDirectMemorySize" -> Long.toString(kernel.spec().memory().directBytes());
          default ->
              throw new IllegalArgumentException("VM option \"" + name + "\" does not exist");
        };
    return new VMOption(name, value, false, VMOption.Origin.DEFAULT);
  }

  @InterceptsJdkMethod("sun.rmi.server.UnicastServerRef.exportObject")
  void exportRemoteObject() {
    throw kernel.unsupported("RMI");
  }

  /** The JDK writes preferences from a thread that all processes would share. */
  @InterceptsJdkMethod({
    "java.util.prefs.Preferences.userRoot",
    "java.util.prefs.Preferences.systemRoot"
  })
  void preferences() {
    throw kernel.unsupported("java.util.prefs");
  }
}
