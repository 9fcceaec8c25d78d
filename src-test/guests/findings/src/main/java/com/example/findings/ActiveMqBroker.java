package com.example.findings;

import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.util.DefaultIOExceptionHandler;

/** Starts a broker with the default store, KahaDB. */
public final class ActiveMqBroker {
  private ActiveMqBroker() {}

  public static void main(String[] arguments) throws Exception {
    BrokerService broker = new BrokerService();
    broker.setUseJmx(false);
    broker.addConnector("tcp://0.0.0.0:61616");
    if (Boolean.getBoolean("stopWhenFull")) {
      DefaultIOExceptionHandler handler = new DefaultIOExceptionHandler();
      handler.setIgnoreNoSpaceErrors(false);
      handler.setSystemExitOnShutdown(true);
      broker.setIoExceptionHandler(handler);
    }
    broker.start();
    broker.waitUntilStopped();
  }
}
