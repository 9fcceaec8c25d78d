package dev.faultline.histories;

/** One history in every format: a write of 1, and then a read of 2 that starts on line 4. */
final class Samples {
  private Samples() {}

  static String of(HistoryFormat format) {
    return switch (format) {
      case FAULTLINE ->
          """

          {"id":0,"client":"c1","process":0,"operation":"write","value":"1","invokedNanos":1,\
          "completedNanos":2,"outcome":"ok","result":{}}

          {"id":5,"client":"c2","process":1,"operation":"read","invokedNanos":3,\
          "completedNanos":4,"outcome":"ok","result":{"value":"2"}}
          """;
      case JEPSEN_JSON ->
          """
          [{"process":0,"type":"invoke","f":"write","value":1,"time":10},
           {"process":0,"type":"ok","f":"write","value":1,"time":20},
           {"process":"nemesis","type":"info","f":"kill","value":{"n1":[1.5,true]}},
           {"process":1,"type":"invoke","f":"read","value":null,"time":30},
           {"process":1,"type":"ok","f":"read","value":2,"time":40}]
          """;
      case JEPSEN_EDN ->
          """
          (#jepsen.history.Op{:process 0, :type :invoke, :f :write, :value 1} ; a "comment [
           {:process 0 :type :ok :f :write :value 1N :at #inst "2020" :ids #:a{:1 #{\\" \\a}}}
           {:process :nemesis :type :info :error #error {:via [#object[a.B$$Lambda/0x08 0x1f "\\";]"]]}}
           {:process 1 :type :invoke :f :read :value nil :rates [1/3 ##Inf -1.5e3 #'a/b]}
           {:process 1 :type :ok :f :read :value 2} #_{:process 7})
          """;
      case JEPSEN_TEXT ->
          """
          0\t:invoke\t:write\t1
          0\t:ok\t:write\t1\tslow ]
          :nemesis\t:info\t:start\t#<not EDN
          1   :invoke :read   nil
          1   :ok     :read   2
          """;
      case ETCD_LOG -> of(HistoryFormat.JEPSEN_TEXT).replaceAll("(?m)^", "INFO  jepsen.util - ");
    };
  }
}
