#!/usr/bin/env ruby
# frozen_string_literal: true

require 'json'
require 'securerandom'
require 'set'

# A broadcast node with a thread for each message.
class Node
  def initialize
    @lock = Mutex.new
    @learned = ConditionVariable.new
    @last_msg_id = 0
    @seen = Set.new
    @unacknowledged = {}
  end

  def run
    Thread.new { loop { gossip } }
    $stdin.each_line do |line|
      request = JSON.parse(line)
      Thread.new { @lock.synchronize { handle(request['src'], request['body']) } }
    end
  end

  private

  def handle(source, body)
    reply = { type: "#{body['type']}_ok", in_reply_to: body['msg_id'] }
    case body['type']
    when 'init'
      @id = body['node_id']
    when 'topology'
      body['topology'].fetch(@id, []).each { |neighbour| @unacknowledged[neighbour] = @seen.dup }
    when 'broadcast'
      learn(source, [body['message']])
    when 'read'
      reply[:messages] = @seen.to_a
    when 'gossip'
      learn(source, body['messages'])
      reply[:messages] = body['messages']
    when 'gossip_ok'
      return @unacknowledged[source].subtract(body['messages'])
    end
    transmit(source, reply)
  end

  def learn(source, values)
    values.each do |value|
      next unless @seen.add?(value)

      @unacknowledged.each { |neighbour, pending| pending << value unless neighbour == source }
      @learned.signal
    end
  end

  def gossip
    @lock.synchronize do
      @unacknowledged.each do |neighbour, pending|
        next if pending.empty?

        drawn = entropy
        warn "gossip to #{neighbour} #{drawn}"
        transmit(neighbour, type: 'gossip', messages: pending.to_a, entropy: drawn)
      end
      @learned.wait(@lock, 0.1)
    end
    # Values that arrive meanwhile join the batch.
    sleep rand(0.02..0.04)
  end

  def transmit(dest, body)
    @last_msg_id += 1
    puts JSON.generate(src: @id, dest: dest, body: body.merge(msg_id: @last_msg_id))
  end

  def entropy
    "wall=#{Time.now.to_r} monotonic=#{Process.clock_gettime(Process::CLOCK_MONOTONIC)} " \
      "random=#{rand(1 << 32)} secure=#{SecureRandom.hex(4)} hash=#{'gossip'.hash} " \
      "pid=#{Process.pid} address=#{Object.new}"
  end
end

$stdout.sync = true
Thread.abort_on_exception = true
Node.new.run
