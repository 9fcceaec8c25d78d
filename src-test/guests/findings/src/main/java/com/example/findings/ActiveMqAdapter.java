package com.example.findings;

import dev.faultline.program.ClientAdapter;
import dev.faultline.service.CustomOperation;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.List;
import org.apache.activemq.ActiveMQConnectionFactory;

/** Sends a persistent message to a queue in a transaction. */
public final class ActiveMqAdapter implements ClientAdapter<CustomOperation, String> {
  private final ConnectionFactory broker;

  public ActiveMqAdapter(List<String> servers) {
    broker = new ActiveMQConnectionFactory("tcp://" + servers.getFirst() + ":61616");
  }

  @Override
  public String invoke(CustomOperation operation) throws JMSException {
    try (Connection connection = broker.createConnection()) {
      Session session = connection.createSession(Session.SESSION_TRANSACTED);
      session.createProducer(session.createQueue("requests")).send(session.createMessage());
      session.commit();
      return "ok";
    }
  }
}
