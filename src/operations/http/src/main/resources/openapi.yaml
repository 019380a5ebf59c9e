openapi: 3.1.0
info:
  title: Rowlock HTTP API
  version: '1'
  description: |
    Every node responds for the whole cluster. A request has the rights of its user, as on a Kafka connection.

    - Offsets, ids and record timestamps are decimal strings, because JavaScript rounds integers above 2^53.
      Requests may give them as numbers. Counts, sizes and durations are numbers.
    - Percent-encode names in paths, including `/` as `%2F`.
    - An unknown query parameter or JSON field is an error.
    - A request that exceeds a quota succeeds. The user's next requests fail with 429 and `Retry-After`, and its streams pause.
    - A value is null if the user may not see it, or if its node does not respond in time.
servers:
- {url: /api/v1}
security:
- {}
- basic: []
- bearer: []
paths:
  /session:
    get:
      operationId: getSession
      tags: [Session]
      summary: Show the current user
      responses:
        '200':
          description: The session. This operation needs no login.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Session'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: logIn
      tags: [Session]
      summary: Log in, and receive a cookie that every node accepts
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Login'}
      responses:
        '200':
          description: The new session.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Session'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: logOut
      tags: [Session]
      summary: Log out
      responses:
        '204': {description: 'The cookie is removed, and no node accepts it any longer.'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster:
    get:
      operationId: getCluster
      tags: [Cluster]
      summary: Show the nodes, and the problems that need attention
      description: Needs Describe on the cluster. The counts cover the topics that the user may describe.
      responses:
        '200':
          description: The overview.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/partitions:
    get:
      operationId: listUnhealthyPartitions
      tags: [Cluster]
      summary: List the under-replicated and offline partitions
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - name: state
        in: query
        description: Default is both. An offline partition has no leader.
        schema:
          type: string
          enum: [under-replicated, offline]
      responses:
        '200':
          description: A page, by topic and partition.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnhealthyPartitionPage'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/balancer:
    get:
      operationId: getBalancer
      tags: [Cluster]
      summary: Show the balancer's moves and refusals
      description: Needs Describe on the cluster.
      responses:
        '200':
          description: The balancer's state.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Balancer'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/throughput:
    get:
      operationId: getThroughput
      tags: [Cluster]
      summary: Read the traffic counters of each node
      description: |
        Needs Describe on the cluster. To get a rate, divide the difference of two readings by the difference of their `timeMs`.
        A counter falls when its node restarts or a topic is deleted; ignore that interval.
      responses:
        '200':
          description: The counters of the nodes that responded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Throughput'}
        default: {$ref: '#/components/responses/Problem'}
  /topics:
    get:
      operationId: listTopics
      tags: [Topics]
      summary: List the topics
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      - name: sort
        in: query
        description: Sorts the whole list by this field. Null values come last.
        schema:
          type: string
          enum: [name, partitions, replicationFactor, records, sizeBytes]
      - {$ref: '#/components/parameters/descending'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TopicPage'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createTopic
      tags: [Topics]
      summary: Create a topic
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewTopic'}
      responses:
        '201':
          description: The topic exists.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Name'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: getTopic
      tags: [Topics]
      summary: Describe a topic
      responses:
        '200':
          description: The topic.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Topic'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteTopic
      tags: [Topics]
      summary: Delete a topic and its records
      responses:
        '204': {description: The topic is deleted.}
        '202':
          description: The topic accepts no records, and is deleted once its last records are in the bucket.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PendingDeletion'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/partitions:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: listPartitions
      tags: [Topics]
      summary: List a topic's partitions, with offsets and sizes
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - name: sort
        in: query
        description: Sorts the whole list by this field. Null values come last.
        schema:
          type: string
          enum: [partition, startOffset, endOffset, sizeBytes]
      - {$ref: '#/components/parameters/descending'}
      responses:
        '200':
          description: A page, by partition.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartitionPage'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: addPartitions
      tags: [Topics]
      summary: Raise the number of partitions
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PartitionCount'}
      responses:
        '204': {description: The partitions exist.}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/replication-factor:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    put:
      operationId: setReplicationFactor
      tags: [Topics]
      summary: Change the replication factor
      description: |
        Starts the reassignments, which complete by themselves. Repeat the request to follow them.
        Needs Describe, DescribeConfigs and Alter on the cluster.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReplicationFactor'}
      responses:
        '200':
          description: What is left to do.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReplicationProgress'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/purge:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    post:
      operationId: purgeRecords
      tags: [Topics]
      summary: Delete all records of a topic, or of some partitions
      description: |
        Moves each start offset to the end offset. Settings and committed offsets stay. Needs Delete on the topic.
        The topic's `cleanup.policy` must include `delete`. After a failure, some partitions may be purged.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Purge'}
      responses:
        '204': {description: The records are deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/blockers:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: listTopicBlockers
      tags: [Topics]
      summary: List the failing records and open transactions that a topic's consumers wait for
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, by consumer and partition.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BlockerPage'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/consumers:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: listTopicConsumers
      tags: [Topics]
      summary: List a topic's consumers of all kinds
      description: |
        Needs Describe on the topic, and lists the consumers whose group the user may describe.
        If the consumers cannot be read, the list is empty and has a `warning`.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      - name: sort
        in: query
        description: Sorts the whole list by this field. Null values come last.
        schema:
          type: string
          enum: [name, kind, lag, unreadRecords, lagMs, recordsPerSecond]
      - {$ref: '#/components/parameters/descending'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TopicConsumerPage'}
        default: {$ref: '#/components/responses/Problem'}
  /deleted-topics:
    get:
      operationId: listDeletedTopics
      tags: [Deleted topics]
      summary: List the deleted topics that the bucket has
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: A page, with the latest deletion first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeletedTopicPage'}
        default: {$ref: '#/components/responses/Problem'}
  /topic-restores:
    get:
      operationId: listTopicRestores
      tags: [Deleted topics]
      summary: List the running and the failed restores
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TopicRestorePage'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: restoreTopic
      tags: [Deleted topics]
      summary: Start to restore a deleted topic
      description: Needs Alter on the cluster. The topic retains all records until you set its retention again.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRestore'}
      responses:
        '204': {description: The restore has started.}
        default: {$ref: '#/components/responses/Problem'}
  /deleted-topics/preview:
    post:
      operationId: previewTopicRestore
      tags: [Deleted topics]
      summary: Check a restore, and change nothing
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRestore'}
      responses:
        '200':
          description: What the restore brings back.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RestorePreview'}
        default: {$ref: '#/components/responses/Problem'}
  /topic-restores/{topic}:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    delete:
      operationId: cancelTopicRestore
      tags: [Deleted topics]
      summary: Stop a running restore, or forget a failed one
      responses:
        '204': {description: The restore is removed.}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/traffic:
    get:
      operationId: getClusterTraffic
      tags: [Traffic]
      summary: Read the cluster's recent traffic
      description: Needs Describe on the cluster.
      responses:
        '200':
          description: The rates.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Traffic'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/traffic:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: getTopicTraffic
      tags: [Traffic]
      summary: Read a topic's recent traffic
      description: A node counts only the first 200 topics that it serves separately. It reports 0 for the others.
      responses:
        '200':
          description: The rates.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Traffic'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/writers:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: listTopicWriters
      tags: [Traffic]
      summary: List who has recently written to a topic
      description: |
        A node counts 20 client ids of a topic separately, and forgets a writer after 5 idle minutes.
        Further clients count as `others`, and so do all clients unless the user has Describe on the cluster.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, highest rate first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TopicWriterPage'}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/configs:
    get:
      operationId: listClusterConfigs
      tags: [Settings]
      summary: List the settings of all nodes
      description: Lists only the settings that were changed at run time. The settings of a node include the rest.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigPage'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: alterClusterConfigs
      tags: [Settings]
      summary: Change the settings of all nodes
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigChanges'}
      responses:
        '204': {description: All changes are applied.}
        default: {$ref: '#/components/responses/Problem'}
  /nodes/{node}/configs:
    parameters:
    - {$ref: '#/components/parameters/node'}
    get:
      operationId: listNodeConfigs
      tags: [Settings]
      summary: List the settings of a node
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigPage'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: alterNodeConfigs
      tags: [Settings]
      summary: Change the settings of a node
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigChanges'}
      responses:
        '204': {description: All changes are applied.}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/configs:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: listTopicConfigs
      tags: [Settings]
      summary: List the settings of a topic
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigPage'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: alterTopicConfigs
      tags: [Settings]
      summary: Change the settings of a topic
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigChanges'}
      responses:
        '204': {description: All changes are applied.}
        default: {$ref: '#/components/responses/Problem'}
  /groups/{group}/configs:
    parameters:
    - {$ref: '#/components/parameters/group'}
    get:
      operationId: listGroupConfigs
      tags: [Settings]
      summary: List the settings of a group
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigPage'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: alterGroupConfigs
      tags: [Settings]
      summary: Change the settings of a group
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigChanges'}
      responses:
        '204': {description: All changes are applied.}
        default: {$ref: '#/components/responses/Problem'}
  /cluster/configs/preview:
    post:
      operationId: previewClusterConfigs
      tags: [Settings]
      summary: Preview a change of all nodes
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigChanges'}
      responses:
        '200':
          description: The records that the changes would delete.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigPreview'}
        default: {$ref: '#/components/responses/Problem'}
  /nodes/{node}/configs/preview:
    parameters:
    - {$ref: '#/components/parameters/node'}
    post:
      operationId: previewNodeConfigs
      tags: [Settings]
      summary: Preview a change of a node
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigChanges'}
      responses:
        '200':
          description: The records that the changes would delete.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigPreview'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/configs/preview:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    post:
      operationId: previewTopicConfigs
      tags: [Settings]
      summary: Preview a change of a topic
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigChanges'}
      responses:
        '200':
          description: The records that the changes would delete.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigPreview'}
        default: {$ref: '#/components/responses/Problem'}
  /groups:
    get:
      operationId: listGroups
      tags: [Groups]
      summary: List the groups
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      - name: type
        in: query
        description: Only groups of this type.
        schema:
          type: string
          enum: [classic, consumer, share, streams]
      - name: topic
        in: query
        description: Only groups with an offset in this topic, or members that subscribe to it. The lag then covers only this topic.
        schema: {type: string, maxLength: 1000}
      - {$ref: '#/components/parameters/timeLag'}
      - name: sort
        in: query
        description: Sorts the whole list by this field. Null values come last.
        schema:
          type: string
          enum: [id, type, state, members, lag, lagMs]
      - {$ref: '#/components/parameters/descending'}
      responses:
        '200':
          description: A page, by id.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GroupPage'}
        default: {$ref: '#/components/responses/Problem'}
  /groups/{group}:
    parameters:
    - {$ref: '#/components/parameters/group'}
    get:
      operationId: getGroup
      tags: [Groups]
      summary: Describe a group
      parameters:
      - {$ref: '#/components/parameters/timeLag'}
      responses:
        '200':
          description: The group.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Group'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteGroup
      tags: [Groups]
      summary: Delete a group without members, and its offsets
      responses:
        '204': {description: The group is deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /groups/{group}/members:
    parameters:
    - {$ref: '#/components/parameters/group'}
    get:
      operationId: listMembers
      tags: [Groups]
      summary: List a group's members
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, by id.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberPage'}
        default: {$ref: '#/components/responses/Problem'}
  /groups/{group}/offsets:
    parameters:
    - {$ref: '#/components/parameters/group'}
    get:
      operationId: listGroupOffsets
      tags: [Groups]
      summary: List a group's offsets and lag
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/timeLag'}
      - name: sort
        in: query
        description: Sorts the whole list by this field. Null values come last.
        schema:
          type: string
          enum: [topic, partition, lag, lagMs]
      - {$ref: '#/components/parameters/descending'}
      responses:
        '200':
          description: A page, by topic and partition.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GroupOffsetPage'}
        default: {$ref: '#/components/responses/Problem'}
  /groups/{group}/offsets/{topic}:
    parameters:
    - {$ref: '#/components/parameters/group'}
    - {$ref: '#/components/parameters/topic'}
    delete:
      operationId: deleteGroupOffsets
      tags: [Groups]
      summary: Delete a group's offsets of one topic
      description: Needs Delete on the group, and Read on the topic. No member may subscribe to the topic.
      responses:
        '204': {description: The offsets are deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /groups/{group}/blockers:
    parameters:
    - {$ref: '#/components/parameters/group'}
    get:
      operationId: listGroupBlockers
      tags: [Groups]
      summary: List the failing records and open transactions that a group waits for
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, by topic and partition.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BlockerPage'}
        default: {$ref: '#/components/responses/Problem'}
  /groups/{group}/reset-offsets:
    parameters:
    - {$ref: '#/components/parameters/group'}
    post:
      operationId: resetOffsets
      tags: [Groups]
      summary: Set the offsets of a group without members, or preview them
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OffsetReset'}
      responses:
        '200':
          description: The old and new offsets.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OffsetChanges'}
        default: {$ref: '#/components/responses/Problem'}
  /transactions:
    get:
      operationId: listTransactions
      tags: [Transactions]
      summary: List the open transactions
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: A page, oldest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionPage'}
        default: {$ref: '#/components/responses/Problem'}
  /clients:
    get:
      operationId: listClients
      tags: [Clients]
      summary: List the clients that push metrics
      description: It needs Describe on the cluster.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: A page, by client id.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClientPage'}
        default: {$ref: '#/components/responses/Problem'}
  /clients/{client}:
    parameters:
    - {$ref: '#/components/parameters/client'}
    get:
      operationId: getClient
      tags: [Clients]
      summary: Describe a client that pushes metrics
      description: It needs Describe on the cluster.
      responses:
        '200':
          description: The client.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Client'}
        default: {$ref: '#/components/responses/Problem'}
  /clients/{client}/metrics:
    parameters:
    - {$ref: '#/components/parameters/client'}
    get:
      operationId: listClientMetrics
      tags: [Clients]
      summary: List the latest metrics of a client
      description: It needs Describe on the cluster.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClientMetricPage'}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes:
    get:
      operationId: listOutboxes
      tags: [Outboxes]
      summary: List the outboxes, with their relays' metrics
      description: Needs Describe on the cluster. The counts stop at 100,000.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutboxPage'}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/backlog:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    get:
      operationId: listOutboxBacklog
      tags: [Outboxes]
      summary: List the waiting rows of each topic
      description: Needs Describe on the cluster, and lists the topics that the user may describe. Counts at most 100,000 rows.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, by topic.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutboxBacklogPage'}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/parked:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    get:
      operationId: listParkedRows
      tags: [Outboxes]
      summary: List the rows that the relay cannot write
      description: Needs Describe on the cluster, and lists the topics that the user may describe. Covers the first 100,000 rows.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - name: filter
        in: query
        description: Only rows with this text in the topic, the reason or the message, in any case, or exactly in the key. The key needs Read on the topic.
        schema: {type: string, maxLength: 1000}
      responses:
        '200':
          description: A page, by id.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ParkedRowPage'}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/parked/retry:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    post:
      operationId: retryParkedRows
      tags: [Outboxes]
      summary: Return all parked rows to the outbox
      description: Needs Alter on the cluster, and retries up to 10,000 rows of the topics that the user may write.
      parameters:
      - name: filter
        in: query
        description: Only rows with this text in the topic, the reason or the message, in any case, or exactly in the key. The key needs Read on the topic.
        schema: {type: string, maxLength: 1000}
      responses:
        '200':
          description: The rows wait for the relay.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RetriedRows'}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/parked/{row}/retry:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    - {$ref: '#/components/parameters/row'}
    post:
      operationId: retryParkedRow
      tags: [Outboxes]
      summary: Return a parked row to the outbox
      description: Needs Alter on the cluster, and Write on the row's topic. If the cause remains, the relay parks the row again.
      responses:
        '204': {description: The row waits for the relay.}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/parked/{row}:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    - {$ref: '#/components/parameters/row'}
    delete:
      operationId: discardParkedRow
      tags: [Outboxes]
      summary: Delete a parked row
      description: Needs Alter on the cluster, and Write on the row's topic.
      responses:
        '204': {description: The row is deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/scheduled:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    get:
      operationId: listScheduledRecords
      tags: [Outboxes]
      summary: List the scheduled records that are pending
      description: Needs Describe on the cluster, and lists the topics that the user may describe. Without an id, it covers the 100,000 records that are due first.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - name: id
        in: query
        description: Only the record with this id.
        schema: {type: string, maxLength: 1000}
      responses:
        '200':
          description: A page, by due time.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ScheduledRecordPage'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: cancelScheduledRecord
      tags: [Outboxes]
      summary: Cancel a scheduled record
      description: Needs Alter on the cluster, and Write on the record's topic.
      parameters:
      - name: id
        in: query
        required: true
        description: The id of a scheduled record.
        schema: {type: string, minLength: 1, maxLength: 1000}
      responses:
        '204': {description: The record is never delivered.}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/inbox-keys:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    get:
      operationId: listInboxKeys
      tags: [Outboxes]
      summary: List the waiting and held keys of the database's inboxes
      description: Needs Describe on the cluster, and lists the topics that the user may describe. Covers the first 100,000 keys.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/inbox'}
      - name: filter
        in: query
        description: Only keys with this text in the inbox's name or the last error, in any case, or exactly in the key. The error and the key need Read on the topic.
        schema: {type: string, maxLength: 1000}
      responses:
        '200':
          description: A page, by id.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InboxKeyPage'}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/inbox-keys/retry:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    post:
      operationId: retryInboxKeys
      tags: [Outboxes]
      summary: Retry all waiting and held keys
      description: |
        Needs Alter on the cluster, and retries up to 10,000 keys of the topics that the user may read.
        Skips the keys that are already due, or that a worker is processing. After a failure, some keys may be due.
      parameters:
      - {$ref: '#/components/parameters/inbox'}
      - name: filter
        in: query
        description: Only keys with this text in the inbox's name or the last error, in any case, or exactly in the key. The error and the key need Read on the topic.
        schema: {type: string, maxLength: 1000}
      responses:
        '200':
          description: The keys are due, with all their attempts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RetriedKeys'}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/inbox-keys/{record}/retry:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    - {$ref: '#/components/parameters/record'}
    post:
      operationId: retryInboxRecord
      tags: [Outboxes]
      summary: Retry the failed record of a key
      description: Needs Alter on the cluster, and Read on the inbox's topic.
      responses:
        '204': {description: 'The record is due, with all its attempts.'}
        default: {$ref: '#/components/responses/Problem'}
  /outboxes/{outbox}/inbox-keys/{record}:
    parameters:
    - {$ref: '#/components/parameters/outbox'}
    - {$ref: '#/components/parameters/record'}
    delete:
      operationId: discardInboxRecord
      tags: [Outboxes]
      summary: Delete the failed record of a key
      description: Needs Alter on the cluster, and Read on the inbox's topic.
      responses:
        '204': {description: The key continues with its next record.}
        default: {$ref: '#/components/responses/Problem'}
  /databases:
    get:
      operationId: listDatabases
      tags: [Databases]
      summary: List the applications' databases that are attached
      description: Needs Describe on the cluster.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DatabasePage'}
        default: {$ref: '#/components/responses/Problem'}
  /databases/{database}:
    parameters:
    - {$ref: '#/components/parameters/database'}
    put:
      operationId: attachDatabase
      tags: [Databases]
      summary: Attach a database, or change its login
      description: Needs Alter on the cluster. Every running node logs in first, and one installs or updates the functions. An optional field that is absent keeps its value.
      parameters:
      - {$ref: '#/components/parameters/takeOver'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DatabaseLogin'}
      responses:
        '200':
          description: The database is attached.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DatabaseChange'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: detachDatabase
      tags: [Databases]
      summary: Detach a database
      description: Needs Alter on the cluster. Fails while outbox rows or scheduled records wait. It deletes none of them.
      parameters:
      - name: force
        in: query
        description: Detach it although records wait, or although the nodes cannot check that.
        schema: {type: boolean, default: false}
      responses:
        '200':
          description: The database is detached.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DatabaseChange'}
        default: {$ref: '#/components/responses/Problem'}
  /databases/{database}/pause:
    parameters:
    - {$ref: '#/components/parameters/database'}
    post:
      operationId: pauseDatabase
      tags: [Databases]
      summary: Stop using a database until it is resumed
      description: Needs Alter on the cluster. Its rows wait meanwhile.
      responses:
        '200':
          description: The database is paused.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DatabaseChange'}
        default: {$ref: '#/components/responses/Problem'}
  /databases/{database}/resume:
    parameters:
    - {$ref: '#/components/parameters/database'}
    post:
      operationId: resumeDatabase
      tags: [Databases]
      summary: Use a paused database again
      description: Needs Alter on the cluster. It makes the same checks as attaching.
      parameters:
      - {$ref: '#/components/parameters/takeOver'}
      responses:
        '200':
          description: The nodes serve the database.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DatabaseChange'}
        default: {$ref: '#/components/responses/Problem'}
  /links:
    get:
      operationId: listLinks
      tags: [Links]
      summary: List the links that copy topics from other clusters
      description: Needs Describe on the cluster.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LinkPage'}
        default: {$ref: '#/components/responses/Problem'}
  /links/{link}:
    parameters:
    - {$ref: '#/components/parameters/link'}
    get:
      operationId: getLink
      tags: [Links]
      summary: Show a link's lag and settings
      description: Needs Describe on the cluster.
      responses:
        '200':
          description: The link.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Link'}
        default: {$ref: '#/components/responses/Problem'}
  /links/{link}/problems:
    parameters:
    - {$ref: '#/components/parameters/link'}
    get:
      operationId: listLinkProblems
      tags: [Links]
      summary: List what has stopped or failed, with what to do
      description: Needs Describe on the cluster.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      responses:
        '200':
          description: A page, in no particular order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LinkProblemPage'}
        default: {$ref: '#/components/responses/Problem'}
  /links/{link}/topics:
    parameters:
    - {$ref: '#/components/parameters/link'}
    get:
      operationId: listLinkTopics
      tags: [Links]
      summary: List a link's topics, with their lag
      description: Needs Describe on the cluster.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      - {$ref: '#/components/parameters/sort'}
      - {$ref: '#/components/parameters/descending'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LinkTopicPage'}
        default: {$ref: '#/components/responses/Problem'}
  /links/{link}/partitions:
    parameters:
    - {$ref: '#/components/parameters/link'}
    get:
      operationId: listLinkPartitions
      tags: [Links]
      summary: List a link's partitions, with their offsets
      description: Needs Describe on the cluster. The filter applies to the topic's name.
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      - {$ref: '#/components/parameters/sort'}
      - {$ref: '#/components/parameters/descending'}
      responses:
        '200':
          description: A page, by topic and partition.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LinkPartitionPage'}
        default: {$ref: '#/components/responses/Problem'}
  /links/{link}/pause:
    parameters:
    - {$ref: '#/components/parameters/link'}
    post:
      operationId: pauseLink
      tags: [Links]
      summary: Stop copying until the link is resumed
      description: Needs Alter on the cluster. The link's topics stay read-only.
      responses:
        '204': {description: The link is paused.}
        default: {$ref: '#/components/responses/Problem'}
  /links/{link}/resume:
    parameters:
    - {$ref: '#/components/parameters/link'}
    post:
      operationId: resumeLink
      tags: [Links]
      summary: Continue copying
      description: Needs Alter on the cluster.
      responses:
        '204': {description: The link is running.}
        default: {$ref: '#/components/responses/Problem'}
  /users:
    get:
      operationId: listUsers
      tags: [Users]
      summary: List the users that have a password
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      responses:
        '200':
          description: A page, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UserPage'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createUser
      tags: [Users]
      summary: Create a user
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewUser'}
      responses:
        '201':
          description: The user exists.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Name'}
        default: {$ref: '#/components/responses/Problem'}
  /users/{user}:
    parameters:
    - {$ref: '#/components/parameters/user'}
    put:
      operationId: setPassword
      tags: [Users]
      summary: Change a user's password
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Password'}
      responses:
        '204': {description: The password is changed.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteUser
      tags: [Users]
      summary: Delete a user, but not its ACLs
      responses:
        '204': {description: The user is deleted.}
        default: {$ref: '#/components/responses/Problem'}
  /acls:
    get:
      operationId: listAcls
      tags: [ACLs]
      summary: List the ACLs
      description: '`filter` applies to the principal and to the resource name.'
      parameters:
      - {$ref: '#/components/parameters/skip'}
      - {$ref: '#/components/parameters/limit'}
      - {$ref: '#/components/parameters/filter'}
      - name: principal
        in: query
        description: Only the ACLs of exactly this principal.
        schema: {type: string, maxLength: 1000}
      - name: user
        in: query
        description: Only the ACLs that apply to the user with this name, including those of `User:*`.
        schema: {type: string, maxLength: 1000}
      - name: resourceType
        in: query
        description: Only the ACLs for this type.
        schema: {$ref: '#/components/schemas/ResourceType'}
      responses:
        '200':
          description: A page, by principal and resource.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AclPage'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createAcls
      tags: [ACLs]
      summary: Create ACLs
      description: Values are trimmed. If an ACL cannot match any request, none is created.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Acls'}
      responses:
        '204': {description: The ACLs exist.}
        default: {$ref: '#/components/responses/Problem'}
  /acls/delete:
    post:
      operationId: deleteAcls
      tags: [ACLs]
      summary: Delete exactly the given ACLs
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Acls'}
      responses:
        '200':
          description: The number of ACLs that existed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Deleted'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/records:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: readRecords
      tags: [Records]
      summary: Read a page of records
      description: |
        The records of each partition are in offset order, and partitions are merged by timestamp.
        For the newest N records, use `direction=backward&limit=N`. For the next page, repeat the request with its `cursor`.
        A page also ends after 8 MiB or 5 seconds, so only `more` tells whether it is the last.
      parameters:
      - {$ref: '#/components/parameters/partitions'}
      - {$ref: '#/components/parameters/from'}
      - {$ref: '#/components/parameters/cursor'}
      - {$ref: '#/components/parameters/isolation'}
      - {$ref: '#/components/parameters/until'}
      - {$ref: '#/components/parameters/direction'}
      - name: limit
        in: query
        description: The most records to return.
        schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        '200':
          description: The records.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecordPage'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: produceRecords
      tags: [Records]
      summary: Produce records
      description: |
        Uses `acks=all` and Kafka's default partitioner. Records for one partition keep their order.
        The node retries through a failover, and writes no record twice. If no record is written, the response is a problem.
        If a key or value does not match its schema, no record is written.

        With `producer` and `sequence`, the client can repeat the request on any node, and no record is written twice.
        After a rejected record, the later ones for its partition then fail with `OPERATION_NOT_ATTEMPTED`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRecords'}
      responses:
        '200':
          description: All records are written.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProduceResults'}
        '207':
          description: Some records failed, and have an `error`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProduceResults'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/producers:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    post:
      operationId: createProducer
      tags: [Records]
      summary: Create an idempotent producer
      description: |
        The producer is valid for this topic on every node, for 12 hours and 32,767 requests. Send one request at a time.
        It spreads records over the partitions that the topic has now. It needs Write on the topic.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewProducer'}
      responses:
        '201':
          description: The producer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CreatedProducer'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/partitions/{partition}/records/{offset}:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    - {$ref: '#/components/parameters/partition'}
    - {$ref: '#/components/parameters/offset'}
    get:
      operationId: getRecord
      tags: [Records]
      summary: Read one record
      description: Returns up to 4 MiB of the key and of the value, and up to 1,000 headers of 256 KiB each and 1 MiB in total.
      parameters:
      - {$ref: '#/components/parameters/isolation'}
      responses:
        '200':
          description: The record.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Record'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/redrive:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    post:
      operationId: redrive
      tags: [Records]
      summary: Return dead letters to the consumers that have failed
      description: |
        Copies key, value and headers to the topic `redrive.<group>.<source topic>`, which only the failed group reads.
        If the group does not read it, the copy goes to the source topic, unless it would affect another consumer. The letter is then skipped.
        The first call for a group waits up to 15 seconds for its consumers. The dead letters stay in their topic.

        Each letter is sent once, so a call can be repeated. The progress is stored as the offsets of the group `rowlock-redrive.<topic>`.
        With `all`, a call works for about 5 seconds. While `complete` is false, repeat it with the response's `until`.
        A call stops at the first failure. The status is 409 while another redrive of the topic runs on any node.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Redrive'}
      responses:
        '200':
          description: The counts of this call.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RedriveResult'}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/tail:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: tailRecords
      tags: [Records]
      summary: Follow a topic with server-sent events
      description: |
        Starts at `from`, by default `latest`. Each event's id is a cursor, which any node accepts as `Last-Event-ID` or `cursor`.
        An idle stream has a comment line every 10 seconds. With `q` or `where`, the stream has only the records that match.

        | event | data |
        | --- | --- |
        | `position` | `TailPosition`: first, and whenever the unavailable partitions change |
        | `records` | `RecordsEvent` |
        | `problem` | `Problem`: the stream ends, and the client should not reconnect |
      parameters:
      - {$ref: '#/components/parameters/partitions'}
      - {$ref: '#/components/parameters/from'}
      - {$ref: '#/components/parameters/cursor'}
      - {$ref: '#/components/parameters/isolation'}
      - {$ref: '#/components/parameters/q'}
      - {$ref: '#/components/parameters/in'}
      - {$ref: '#/components/parameters/regex'}
      - {$ref: '#/components/parameters/caseSensitive'}
      - {$ref: '#/components/parameters/where'}
      - name: Last-Event-ID
        in: header
        description: Overrides `cursor`.
        schema: {type: string}
      responses:
        '200':
          description: The stream.
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /topics/{topic}/search:
    parameters:
    - {$ref: '#/components/parameters/topic'}
    get:
      operationId: searchRecords
      tags: [Records]
      summary: Search records, with server-sent events
      description: |
        Scans from `from`, by default `earliest`, to the current end offsets, for at most 60 seconds.
        The oldest matches come first, or with `direction=backward` the newest. It needs `q`, `where`, or both.
        It also searches the JSON of keys and values that have a schema. Close the connection to cancel the search.

        | event | data |
        | --- | --- |
        | `progress` | `SearchProgress`: first, and then up to 5 times a second |
        | `records` | `RecordsEvent`: matches |
        | `end` | `SearchEnd`: the stream ends. Close an `EventSource` now, or it searches again |
        | `problem` | `Problem`: the stream ends |
      parameters:
      - {$ref: '#/components/parameters/partitions'}
      - {$ref: '#/components/parameters/from'}
      - {$ref: '#/components/parameters/cursor'}
      - {$ref: '#/components/parameters/isolation'}
      - {$ref: '#/components/parameters/q'}
      - {$ref: '#/components/parameters/in'}
      - {$ref: '#/components/parameters/regex'}
      - {$ref: '#/components/parameters/caseSensitive'}
      - {$ref: '#/components/parameters/where'}
      - {$ref: '#/components/parameters/until'}
      - {$ref: '#/components/parameters/direction'}
      - name: limit
        in: query
        description: The search ends after this many matches.
        schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      - name: Last-Event-ID
        in: header
        description: Overrides `cursor`.
        schema: {type: string}
      responses:
        '200':
          description: The stream.
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    basic: {type: http, scheme: basic}
    bearer: {type: http, scheme: bearer}
  responses:
    Problem:
      description: 400 invalid input, 401 no login, 403 denied, 404 not found, 409 conflict, 413 too large, 422 unprocessable, 429 throttled, 503 temporarily unavailable.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
  parameters:
    caseSensitive:
      name: caseSensitive
      in: query
      description: Whether case matters.
      schema: {type: boolean, default: false}
    client:
      name: client
      in: path
      required: true
      schema: {type: string, minLength: 1, maxLength: 1000}
    cursor:
      name: cursor
      in: query
      description: The cursor of an earlier response. It overrides `from` for the partitions that it covers.
      schema: {type: string, maxLength: 32768}
    database:
      name: database
      in: path
      required: true
      schema: {type: string, minLength: 1, maxLength: 1000}
    descending:
      name: descending
      in: query
      description: Whether `sort` puts the highest value first.
      schema: {type: boolean, default: false}
    direction:
      name: direction
      in: query
      description: Forward reads from `from`, by default `earliest`. Backward reads the records before `from`, by default `latest`, newest first.
      schema:
        type: string
        enum: [forward, backward]
        default: forward
    filter:
      name: filter
      in: query
      description: Only items whose name contains this text, in any case.
      schema: {type: string, maxLength: 1000}
    from:
      name: from
      in: query
      description: The start in each partition.
      schema: {$ref: '#/components/schemas/Position'}
    group:
      name: group
      in: path
      required: true
      schema: {type: string, minLength: 1, maxLength: 1000}
    in:
      name: in
      in: query
      description: A comma-separated list of `key`, `value` and `headers`. Default is all.
      schema: {type: string, maxLength: 1000}
    inbox:
      name: inbox
      in: query
      description: Only the keys of this inbox.
      schema: {type: string, maxLength: 1000}
    isolation:
      name: isolation
      in: query
      description: '`read_committed` hides open and aborted transactions.'
      schema:
        type: string
        enum: [read_committed, read_uncommitted]
        default: read_committed
    limit:
      name: limit
      in: query
      description: The most items to return.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    link:
      name: link
      in: path
      required: true
      schema: {type: string, minLength: 1, maxLength: 1000}
    node:
      name: node
      in: path
      required: true
      schema: {type: integer, minimum: 0}
    offset:
      name: offset
      in: path
      required: true
      schema: {$ref: '#/components/schemas/Int64'}
    outbox:
      name: outbox
      in: path
      required: true
      schema: {type: string, minLength: 1, maxLength: 1000}
    partition:
      name: partition
      in: path
      required: true
      schema: {type: integer, minimum: 0}
    partitions:
      name: partitions
      in: query
      description: Numbers and ranges, such as `0,4-7`. Default is all. A request can read 2,000 partitions.
      schema: {type: string, maxLength: 32768}
    q:
      name: q
      in: query
      description: The text to find.
      schema: {type: string, maxLength: 1000}
    record:
      name: record
      in: path
      required: true
      description: The id of a record in an inbox.
      schema: {$ref: '#/components/schemas/Int64'}
    regex:
      name: regex
      in: query
      description: Whether `q` is a regular expression in RE2 syntax.
      schema: {type: boolean, default: false}
    row:
      name: row
      in: path
      required: true
      description: The id of a parked row.
      schema: {$ref: '#/components/schemas/Int64'}
    skip:
      name: skip
      in: query
      description: The number of items to skip.
      schema: {type: integer, minimum: 0, default: 0}
    sort:
      name: sort
      in: query
      description: Sorts the whole list by this field. Null values come last.
      schema:
        type: string
        enum: [lagRecords, lagMs]
    takeOver:
      name: takeOver
      in: query
      description: Confirm that the cluster which relayed the outbox last will not use the database again.
      schema: {type: boolean, default: false}
    timeLag:
      name: timeLag
      in: query
      description: Whether to include `lagMs`.
      schema: {type: boolean, default: false}
    topic:
      name: topic
      in: path
      required: true
      schema: {type: string, minLength: 1, maxLength: 1000}
    until:
      name: until
      in: query
      description: The end in each partition, which is not included. Default is `latest`.
      schema: {$ref: '#/components/schemas/Position'}
    user:
      name: user
      in: path
      required: true
      schema: {type: string, minLength: 1, maxLength: 1000}
    where:
      name: where
      in: query
      description: A condition on a field of the value's JSON, such as `customer.country=DE`. The operators are `=`, `!=`, `<`, `<=`, `>`, `>=`, and `~` for a part of a text in any case. `&&` and `||` join conditions.
      schema: {type: string, maxLength: 1000}
  schemas:
    Acl:
      description: Responses have every field.
      type: object
      required: [principal, resourceType, resourceName, operation]
      properties:
        principal: {description: 'Such as User:alice or User:*.', type: string, minLength: 1, maxLength: 1000}
        resourceType: {$ref: '#/components/schemas/ResourceType'}
        resourceName: {description: 'A name, a prefix, or * for all. The cluster is named kafka-cluster.', type: string, minLength: 1, maxLength: 1000}
        patternType:
          type: string
          enum: [literal, prefixed]
          default: literal
        operation:
          type: string
          enum: [all, read, write, create, delete, alter, describe, cluster-action, describe-configs, alter-configs, idempotent-write, create-tokens, describe-tokens, two-phase-commit]
        permission:
          type: string
          enum: [deny, allow]
          default: allow
        host: {type: string, maxLength: 1000, default: '*'}
    AclPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Acl'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    Acls:
      type: object
      required: [acls]
      properties:
        acls:
          type: array
          items: {$ref: '#/components/schemas/Acl'}
          minItems: 1
          maxItems: 1000
    Attention:
      type: object
      required: [severity, kind, message, remedy, node, id]
      properties:
        severity:
          type: string
          enum: [critical, warning]
        kind:
          type: string
          enum: [node-down, node-unreachable, lease-lost, roll-call, commits-failing, requests-failing, task-failing, conflicting-settings, disk-full, disk-filling, slow-disk, node-demoted, node-restarting, super-users-only, ineffective-acl, offline-partitions, offline-replicas, under-min-isr, under-replicated-partitions, long-transaction, too-many-producers, compaction-failing, damaged-replica, unrepairable-records, scrub-overdue, deletion-delayed, consumer-stalled, consumer-near-retention, consumer-overtaken, consumer-beyond-end, too-many-offsets, unknown-retention-consumer, dead-letters-failing, unhandled-dead-letters, database-login-failing, certificate-expiring, certificate-expired, connection-limit, sql-rights, database-paused, outbox-failing, outbox-delayed, outbox-parked, sink-problem, sink-parked, inbox-full, inbox-stalled, inbox-keys-held, inbox-keys-waiting, link-problems, link-delayed, backup-problem, bucket-failing, topic-restore-failing, topic-awaits-restore, partition-downloading, dropping-records, data-loss, hidden-problems]
        message: {type: string}
        remedy: {description: What to do., type: string}
        node:
          type: [integer, 'null']
        id:
          description: The id with which a loss is acknowledged.
          type: [string, 'null']
    Backup:
      type: [object, 'null']
      required: [location, manifest, recoverableAtMs, ageMs, bytes, problem]
      properties:
        location:
          description: The bucket's URL. Null before the first attempt to write to it.
          type: [string, 'null']
        manifest:
          description: The newest manifest.
          type: [string, 'null']
        recoverableAtMs:
          description: A restore has everything that was committed before this time, in milliseconds since 1970. Null until the first backup is complete.
          type: [integer, 'null']
        ageMs:
          type: [integer, 'null']
        bytes: {description: The size of the records that the manifest lists., type: integer}
        problem:
          description: Why the backup is behind.
          type: [string, 'null']
    Balancer:
      type: object
      required: [state, retiringNodes, refusals, moves]
      properties:
        state:
          description: Only releases before 2.0 report upgrading.
          type: string
          enum: ['on', 'off', upgrading]
        retiringNodes:
          description: The balancer empties them even while it is off.
          type: array
          items: {type: integer}
        refusals:
          type: array
          items: {$ref: '#/components/schemas/BalancerRefusal'}
        moves:
          description: The running moves, and the last 100 that have ended. The newest comes first.
          type: array
          items: {$ref: '#/components/schemas/BalancerMove'}
    BalancerMove:
      type: object
      required: [number, topic, partition, from, to, bytes, reason, explanation, state, startedAtMs, endedAtMs]
      properties:
        number: {type: integer}
        topic: {type: string}
        partition: {type: integer}
        from:
          type: array
          items: {type: integer}
        to:
          type: array
          items: {type: integer}
        bytes: {description: The estimated bytes to copy., type: integer}
        reason:
          type: string
          enum: [retiring-node, dead-node, replication-factor, rack, disk, replica-count, leader-count]
        explanation: {type: string}
        state:
          description: An overridden move was cancelled or replaced by an operator.
          type: string
          enum: [running, done, cancelled, overridden]
        startedAtMs: {type: integer}
        endedAtMs:
          type: [integer, 'null']
    BalancerRefusal:
      type: object
      required: [reason, explanation, partitions, topic, partition]
      properties:
        reason: {type: string}
        explanation: {type: string}
        partitions:
          description: The number of affected partitions. Null if it is not about certain partitions.
          type: [integer, 'null']
        topic:
          description: Of the first affected partition.
          type: [string, 'null']
        partition:
          type: [integer, 'null']
    Blocker:
      type: object
      required: [consumer, topic, partition, offset, kind, sinceMs, exception, transactionalId]
      properties:
        consumer: {description: 'The name of the group, the inbox or the table.', type: string}
        topic: {type: string}
        partition: {type: integer}
        offset: {$ref: '#/components/schemas/Int64'}
        kind:
          type: string
          enum: [failure, transaction]
        sinceMs:
          description: The time of the first failure, or the start of the transaction.
          type: [integer, 'null']
        exception:
          description: Of a failure. Needs Read on the topic.
          type: [string, 'null']
        transactionalId:
          description: Of a transaction. Null if the user may not describe it, or if no coordinator knows it.
          type: [string, 'null']
    BlockerPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Blocker'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    Bytes:
      description: |
        A key or a value, or null. It has text if the bytes are valid UTF-8 without control characters, apart from tabs and
        line breaks. Otherwise it has base64.
      type: [object, 'null']
      required: [size, truncated]
      properties:
        size: {description: 'The size in bytes, before truncation.', type: integer}
        text: {type: string}
        base64: {type: string}
        truncated: {description: 'Lists have only the first 16 KiB of a key or value, and the first 1 KiB of a header or a parked row. A single record has higher limits.', type: boolean}
        schema: {$ref: '#/components/schemas/Decoded'}
    Client:
      type: object
      required: [id, instanceId, clientId, principal, software, address, node, pushedAtMs, closed, seriesCount]
      properties:
        id: {description: Identifies the client in this API. It is derived from the instance id and the principal., type: string}
        instanceId: {type: string}
        clientId: {type: string}
        principal: {type: string}
        software: {description: The name and the version of the client's library., type: string}
        address: {type: string}
        node: {description: The node that has received the latest push., type: integer}
        pushedAtMs: {type: integer}
        closed: {description: A client stays listed for 1 minute after it has closed., type: boolean}
        seriesCount: {type: integer}
    ClientMetric:
      type: object
      required: [name, labels, value]
      properties:
        name: {description: The name in Prometheus' format., type: string}
        labels:
          type: array
          items: {$ref: '#/components/schemas/MetricLabel'}
        value:
          description: Null if it is not a finite number, such as the average of no samples.
          type: [number, 'null']
    ClientMetricPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/ClientMetric'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    ClientPage:
      type: object
      required: [items, total, unreachableNodes]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Client'}
        total: {type: integer}
        unreachableNodes:
          description: Nodes whose items are missing.
          type: array
          items: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    Cluster:
      type: object
      required: [clusterId, nodeId, topics, partitions, underReplicatedPartitions, offlinePartitions, nodes, backup, attention]
      properties:
        clusterId: {type: string}
        nodeId: {description: The node that responded., type: integer}
        topics: {type: integer}
        partitions: {type: integer}
        underReplicatedPartitions: {type: integer}
        offlinePartitions: {description: Partitions without a leader., type: integer}
        nodes:
          type: array
          items: {$ref: '#/components/schemas/Node'}
        backup: {description: Null if the cluster has no bucket., $ref: '#/components/schemas/Backup'}
        attention:
          description: Critical items come first.
          type: array
          items: {$ref: '#/components/schemas/Attention'}
    Config:
      type: object
      required: [name, value, source, readOnly, sensitive, type, documentation]
      properties:
        name: {type: string}
        value:
          description: Null if the setting is unset or sensitive.
          type: [string, 'null']
        source:
          description: The place that sets the value. static is the node's own configuration.
          type: string
          enum: [topic, group, node, cluster, static, default]
        readOnly: {type: boolean}
        sensitive: {type: boolean}
        type:
          type: string
          enum: [unknown, boolean, string, int, short, long, double, list, class, password]
        documentation:
          type: [string, 'null']
    ConfigChanges:
      type: object
      required: [configs]
      properties:
        configs:
          description: Null removes a value, so that the default applies.
          type: object
          minProperties: 1
          maxProperties: 1000
          additionalProperties:
            type: [string, number, boolean, 'null']
    ConfigPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Config'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    ConfigPreview:
      type: object
      required: [records, bucketRecords, compactedRecords, complete, warning]
      properties:
        records: {description: An estimate of the records that the changes delete., type: integer}
        bucketRecords: {description: Those of them that only the bucket has., type: integer}
        compactedRecords: {description: The other records for which compaction begins., type: integer}
        complete: {description: False if some partition was not counted., type: boolean}
        warning:
          description: The same in words. Null if the changes delete nothing now.
          type: [string, 'null']
    CreatedProducer:
      type: object
      required: [producer, expiresAt]
      properties:
        producer: {description: The value for the field `producer` of `produceRecords`., type: string}
        expiresAt: {description: 'Milliseconds since 1970. From then on, requests and their repeats are rejected.', $ref: '#/components/schemas/Int64'}
    Database:
      type: object
      required: [name, state, url, username, principal, tableOwner, grantedRoles, owner, inSettings, relayNode, problem]
      properties:
        name: {type: string}
        state: {description: 'attached, paused or failing.', type: string}
        url: {description: One from a node's settings lacks its parameters., type: string}
        username: {type: string}
        principal:
          description: The principal of all rows. Null for the role that wrote each row.
          type: [string, 'null']
        tableOwner:
          type: [string, 'null']
        grantedRoles:
          type: array
          items: {type: string}
        owner:
          description: The owner of its declaration, if rowlock apply manages it.
          type: [string, 'null']
        inSettings: {description: Whether a node's settings attach it. Requests cannot change it then., type: boolean}
        relayNode:
          description: Null while no node relays the outbox.
          type: [integer, 'null']
        problem:
          description: Why a node cannot use the database.
          type: [string, 'null']
    DatabaseChange:
      type: object
      required: [name, created, changes, notes]
      properties:
        name: {type: string}
        created: {description: Whether the name was not attached before., type: boolean}
        changes:
          description: What has changed, such as password or functions.
          type: array
          items: {type: string}
        notes:
          description: What the operator should know, such as a node that was down.
          type: array
          items: {type: string}
    DatabaseLogin:
      type: object
      required: [url, username, password]
      properties:
        url: {description: 'Such as jdbc:postgresql://db:5432/shop.', type: string, minLength: 1, maxLength: 2000}
        username: {description: 'A role that owns the schema rowlock, or may create it.', type: string, minLength: 1, maxLength: 1000}
        password: {type: string, maxLength: 4096}
        principal:
          description: The principal of all rows, such as User:shop. Empty for the role that wrote each row.
          type: [string, 'null']
          maxLength: 1000
        tableOwner:
          description: The login for the tables of rowlock.materialize_as_owner. Empty for none.
          type: [string, 'null']
          maxLength: 1000
        tableOwnerPassword:
          type: [string, 'null']
          maxLength: 4096
        grantedRoles:
          description: The roles that may call Rowlock's functions. A role that is left out keeps its access.
          type: array
          items: {type: string}
          maxItems: 1000
    DatabasePage:
      type: object
      required: [items, total, unreachableNodes]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Database'}
        total: {type: integer}
        unreachableNodes:
          description: Nodes whose items are missing.
          type: array
          items: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    DeadLetter:
      description: The origin of a record that has dead-letter headers, and can be redriven.
      type: object
      required: [format, topic, partition, offset, reason]
      properties:
        format:
          type: string
          enum: [reactive-messaging, share-group, kafka-connect, kafka-streams, spring-kafka]
        topic: {type: string}
        partition:
          type: [integer, 'null']
        offset: {$ref: '#/components/schemas/NullableInt64'}
        reason:
          type: [string, 'null']
    Decoded:
      description: The content of bytes in the schema registry's wire format.
      type: object
      required: [id, type, json, truncated]
      properties:
        id: {type: integer}
        type:
          type: string
          enum: [AVRO, PROTOBUF, JSON]
        json: {description: JSON text. It is incomplete if truncated is true., type: string}
        truncated: {type: boolean}
    Deleted:
      type: object
      required: [deleted]
      properties:
        deleted: {type: integer}
    DeletedTopic:
      type: object
      required: [name, id, deletedAtMs, expiresAtMs, partitions, sizeBytes, complete]
      properties:
        name: {type: string}
        id: {type: string}
        deletedAtMs: {type: integer}
        expiresAtMs: {type: integer}
        partitions: {type: integer}
        sizeBytes: {type: integer}
        complete: {description: Whether the bucket has all its records., type: boolean}
    DeletedTopicPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/DeletedTopic'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    Group:
      type: object
      required: [id, type, state, coordinator, members, topics, lag, partitionsBeyondEnd]
      properties:
        id: {type: string}
        type: {$ref: '#/components/schemas/GroupType'}
        state: {description: 'Kafka''s name, such as Stable or Empty.', type: string}
        coordinator: {type: integer}
        members:
          type: [integer, 'null']
        topics:
          description: The topics with an offset or an assignment.
          type: [array, 'null']
          items: {type: string}
        lag:
          description: The sum over all partitions of its topics. Null if an end offset is unknown.
          type: [integer, 'null']
        partitionsBeyondEnd:
          description: The number of partitions in which the offset is known to be beyond the end offset.
          type: [integer, 'null']
        lagMs: {description: The highest lagMs of all partitions of its topics. Absent if one is unknown., type: integer}
    GroupOffset:
      type: object
      required: [topic, partition, offset, endOffset, lag, beyondEnd, members]
      properties:
        topic: {type: string}
        partition: {type: integer}
        offset: {description: 'The committed offset, or a share group''s start offset.', $ref: '#/components/schemas/NullableInt64'}
        endOffset: {$ref: '#/components/schemas/NullableInt64'}
        lag:
          type: [integer, 'null']
        beyondEnd: {description: 'Whether the offset is beyond the end offset. The group may then skip records, although its lag is 0.', type: boolean}
        members:
          description: The ids of the members that are assigned the partition.
          type: array
          items: {type: string}
        lagMs: {description: 'The age of the oldest record in the lag, or 0 without lag. Needs timeLag, and Read on the topic.', type: integer}
    GroupOffsetPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/GroupOffset'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    GroupPage:
      type: object
      required: [items, total, unreachableNodes]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Group'}
        total: {type: integer}
        unreachableNodes:
          description: Nodes whose items are missing.
          type: array
          items: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    GroupType:
      type: string
      enum: [classic, consumer, share, streams]
    Header:
      type: object
      required: [name, value]
      properties:
        name: {type: string}
        value: {$ref: '#/components/schemas/Bytes'}
    InboxKey:
      type: object
      required: [id, inbox, topic, partition, offset, records, attempts, dueMs, lastError]
      properties:
        id: {$ref: '#/components/schemas/Int64'}
        inbox: {type: string}
        topic: {type: string}
        partition: {type: integer}
        offset: {$ref: '#/components/schemas/Int64'}
        records: {description: 'The key''s records in the inbox, including this one.', type: integer}
        attempts: {type: integer}
        dueMs:
          description: The time of the next attempt. Null if the key is held.
          type: [integer, 'null']
        lastError:
          description: Null unless the user may read the topic.
          type: [string, 'null']
        key: {description: 'Present, like value, if the user may read the topic.', $ref: '#/components/schemas/Bytes'}
        value: {$ref: '#/components/schemas/Bytes'}
    InboxKeyPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/InboxKey'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    Int64: {description: A 64-bit integer in decimal., type: string, pattern: '^-?[0-9]+$'}
    Link:
      type: object
      required: [name, state, source, sourceClusterId, lagRecords, lagMs, topics, problems, groups, groupsReadAtMs, settings]
      properties:
        name: {type: string}
        state:
          type: string
          enum: [running, paused, promoted, failed-over]
        source:
          description: The addresses of the source cluster.
          type: [string, 'null']
        sourceClusterId: {type: string}
        lagRecords: {description: 'The sum over the partitions that are being copied, and those that the source has gained during a pause.', type: integer}
        lagMs: {description: The maximum over the partitions that are being copied., type: integer}
        topics: {type: integer}
        problems: {type: integer}
        groups: {description: The groups whose offsets were copied last., type: integer}
        groupsReadAtMs:
          description: When those offsets were read from the source.
          type: [integer, 'null']
        settings:
          type: array
          items: {$ref: '#/components/schemas/LinkSetting'}
    LinkPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Link'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    LinkPartition:
      type: object
      required: [topic, partition, copiedEnd, sourceEnd, sourceEndAtMs, lagRecords, lagMs, boundary, problem]
      properties:
        topic: {type: string}
        partition: {type: integer}
        copiedEnd: {description: The offset below which the copy is committed., $ref: '#/components/schemas/NullableInt64'}
        sourceEnd: {description: The last known high watermark of the source., $ref: '#/components/schemas/NullableInt64'}
        sourceEndAtMs:
          description: When sourceEnd was read.
          type: [integer, 'null']
        lagRecords: {description: 'After a failover, the offsets that are known to be lost.', type: integer}
        lagMs: {description: The time since the partition last had everything that the source had., type: integer}
        boundary: {description: The offset of the control batch that ended the copy., $ref: '#/components/schemas/NullableInt64'}
        problem:
          description: Why the partition is not being copied.
          type: [string, 'null']
    LinkPartitionPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/LinkPartition'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    LinkProblem:
      type: object
      required: [subject, message]
      properties:
        subject: {description: Such as "source" or "partition orders-0"., type: string}
        message: {description: 'The cause, and what to do.', type: string}
    LinkProblemPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/LinkProblem'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    LinkSetting:
      type: object
      required: [name, value]
      properties:
        name: {type: string}
        value:
          description: Null for a credential.
          type: [string, 'null']
    LinkTopic:
      type: object
      required: [name, state, partitions, stoppedPartitions, lagRecords, lagMs]
      properties:
        name: {type: string}
        state:
          type: string
          enum: [copying, promoting, failing-over, promoted, failed-over]
        partitions: {type: integer}
        stoppedPartitions: {description: The partitions that have a problem., type: integer}
        lagRecords: {description: 'After a failover, the offsets that are known to be lost.', type: integer}
        lagMs: {type: integer}
    LinkTopicPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/LinkTopic'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    Login:
      type: object
      required: [username, password]
      properties:
        username: {type: string, maxLength: 1000}
        password: {type: string, maxLength: 1000}
    Member:
      type: object
      required: [id, instanceId, clientId, host, assignment]
      properties:
        id: {type: string}
        instanceId:
          type: [string, 'null']
        clientId: {type: string}
        host: {type: string}
        assignment:
          type: array
          items: {$ref: '#/components/schemas/TopicPartitions'}
    MemberPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Member'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    MetricLabel:
      type: object
      required: [name, value]
      properties:
        name: {type: string}
        value: {type: string}
    Name:
      type: object
      required: [name]
      properties:
        name: {type: string}
    NewBytes:
      description: A string is UTF-8 text. An object has exactly one field.
      type: [string, object, 'null']
      properties:
        text: {type: string}
        json: {description: 'Any JSON value, which is written without whitespace.'}
        base64: {type: string}
    NewHeader:
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 1000}
        value: {$ref: '#/components/schemas/NewBytes'}
        valueBase64:
          description: Instead of value.
          type: [string, 'null']
          maxLength: 2147483647
    NewOffset:
      type: object
      required: [topic, partition, offset]
      properties:
        topic: {type: string, minLength: 1, maxLength: 1000}
        partition: {type: integer, minimum: 0}
        offset:
          type: [string, integer]
          minimum: 0
    NewProducer:
      type: object
      properties: {}
    NewRecord:
      description: An omitted key or value is null. A line of the console's export, or of `rowlock consume --json`, is such a record.
      type: object
      properties:
        key: {$ref: '#/components/schemas/NewBytes'}
        value: {$ref: '#/components/schemas/NewBytes'}
        keyBase64:
          description: Instead of key.
          type: [string, 'null']
          maxLength: 2147483647
        valueBase64:
          description: Instead of value.
          type: [string, 'null']
          maxLength: 2147483647
        headers:
          type: array
          items: {$ref: '#/components/schemas/NewHeader'}
          maxItems: 1000
        partition:
          type: [integer, 'null']
          minimum: 0
        timestamp:
          description: Milliseconds since 1970. Default, and -1, is now.
          type: [string, integer, 'null']
          minimum: -1
        topic:
          description: The origin of an exported record, like offset. Neither is stored.
          type: [string, 'null']
          maxLength: 1000
        offset:
          type: [string, integer, 'null']
          minimum: 0
    NewRecords:
      type: object
      required: [records]
      properties:
        records:
          type: array
          items: {$ref: '#/components/schemas/NewRecord'}
          minItems: 1
          maxItems: 1000
        keySubject:
          description: Encodes each key, which must be JSON, with this subject's latest schema.
          type: [string, 'null']
          minLength: 1
          maxLength: 1000
        valueSubject:
          description: Like keySubject, for the values.
          type: [string, 'null']
          minLength: 1
          maxLength: 1000
        keySchemaId:
          description: Rejects the request unless keySubject's latest schema has this id.
          type: [integer, 'null']
          minimum: 1
        keyMessage:
          description: The Protobuf message type of the keys. Default is the schema's first.
          type: [string, 'null']
          minLength: 1
          maxLength: 1000
        valueMessage:
          description: Like keyMessage, for the values.
          type: [string, 'null']
          minLength: 1
          maxLength: 1000
        producer:
          description: From `createProducer`. With `sequence`, it makes the request safe to repeat.
          type: [string, 'null']
          minLength: 1
          maxLength: 1000
        sequence:
          description: Higher than that of the producer's previous request, or the same to repeat that request.
          type: [integer, 'null']
          minimum: 0
          maximum: 32766
    NewRestore:
      type: object
      required: [topic]
      properties:
        topic: {type: string, minLength: 1, maxLength: 1000}
        id:
          description: Default is the last deleted topic of that name.
          type: [string, 'null']
          minLength: 1
          maxLength: 1000
        target:
          description: The new name. Default is the former one.
          type: [string, 'null']
          minLength: 1
          maxLength: 1000
        replace:
          description: Whether to delete a topic that has that name.
          type: [boolean, 'null']
        skipBacklog:
          description: Whether SQL consumers that have read a re-created topic may skip records.
          type: [boolean, 'null']
    NewTopic:
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 1000}
        partitions:
          description: Default is num.partitions.
          type: [integer, 'null']
          minimum: 1
        replicationFactor:
          description: Default is default.replication.factor.
          type: [integer, 'null']
          minimum: 1
          maximum: 32767
        configs:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: [string, number, boolean]
    NewUser:
      type: object
      required: [name, password]
      properties:
        name: {type: string, minLength: 1, maxLength: 1000}
        password: {type: string, minLength: 1, maxLength: 1000}
    Node:
      type: object
      required: [id, address, rack, state, leaseHeld, leaseAgeMs, logBytes, diskFreeBytes, leaders, replicas]
      properties:
        id: {type: integer}
        address: {type: string}
        rack:
          type: [string, 'null']
        state:
          description: A node that is down has stopped or is fenced. An unreachable one is not fenced yet, but does not respond.
          type: string
          enum: [up, unreachable, down]
        leaseHeld:
          type: [boolean, 'null']
        leaseAgeMs:
          description: The time since the last confirmed renewal.
          type: [integer, 'null']
        logBytes:
          type: [integer, 'null']
        diskFreeBytes:
          type: [integer, 'null']
        leaders: {type: integer}
        replicas: {type: integer}
    NodeThroughput:
      type: object
      required: [id, timeMs, receivedRecords, receivedBytes, sentBytes]
      properties:
        id: {type: integer}
        timeMs: {description: 'The node''s clock at the reading, in milliseconds since 1970.', type: integer}
        receivedRecords: {type: integer}
        receivedBytes: {type: integer}
        sentBytes: {type: integer}
    NullableInt64:
      description: A 64-bit integer in decimal, or null.
      type: [string, 'null']
      pattern: ^-?[0-9]+$
    OffsetChange:
      type: object
      required: [topic, partition, oldOffset, newOffset, skipped]
      properties:
        topic: {type: string}
        partition: {type: integer}
        oldOffset: {$ref: '#/components/schemas/NullableInt64'}
        newOffset: {$ref: '#/components/schemas/Int64'}
        skipped: {description: 'The offsets that the group no longer reads, or if negative, those that it reads again. Without an old offset, all were unread.', type: integer}
    OffsetChanges:
      type: object
      required: [applied, items]
      properties:
        applied: {type: boolean}
        items:
          type: array
          items: {$ref: '#/components/schemas/OffsetChange'}
    OffsetReset:
      description: Needs one of to, shiftBy and offsets.
      type: object
      properties:
        to: {$ref: '#/components/schemas/Position'}
        shiftBy:
          description: Moves the offsets forwards, or back if negative.
          type: [integer, 'null']
        offsets:
          description: Exact offsets, such as those of a preview. Each is limited to its partition's start and end.
          type: array
          items: {$ref: '#/components/schemas/NewOffset'}
          minItems: 1
          maxItems: 1000
        topic:
          description: Default is all topics in which the group has an offset. A shift then omits the partitions without one.
          type: [string, 'null']
          maxLength: 1000
        partitions:
          description: Only these partitions of the topic.
          type: array
          items: {type: integer}
          minItems: 1
          maxItems: 1000
        dryRun: {description: 'Returns the preview, and changes nothing. It also works while the group has members.', type: boolean}
    Outbox:
      type: object
      required: [name, failing, relayNode, backlogRecords, backlogAgeMs, parkedRecords]
      properties:
        name: {description: The outbox in the cluster's own database is named cluster., type: string}
        failing: {type: boolean}
        relayNode:
          description: Null, like the counts, while no node relays the outbox.
          type: [integer, 'null']
        backlogRecords:
          type: [integer, 'null']
        backlogAgeMs:
          type: [integer, 'null']
        parkedRecords:
          type: [integer, 'null']
    OutboxBacklog:
      type: object
      required: [topic, records, bytes, ageMs]
      properties:
        topic: {type: string}
        records: {type: integer}
        bytes: {type: integer}
        ageMs: {type: integer}
    OutboxBacklogPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/OutboxBacklog'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    OutboxPage:
      type: object
      required: [items, total, unreachableNodes]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Outbox'}
        total: {type: integer}
        unreachableNodes:
          description: Nodes whose items are missing.
          type: array
          items: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    ParkedRow:
      type: object
      required: [id, topic, partition, role, parkedAtMs, reason, message]
      properties:
        id: {$ref: '#/components/schemas/Int64'}
        topic: {type: string}
        partition:
          type: [integer, 'null']
        role: {type: string}
        parkedAtMs: {type: integer}
        reason: {description: Such as UNKNOWN_TOPIC or DENIED., type: string}
        message: {type: string}
        key: {description: 'Present, like value, if the user may read the topic.', $ref: '#/components/schemas/Bytes'}
        value: {$ref: '#/components/schemas/Bytes'}
    ParkedRowPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/ParkedRow'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    Partition:
      type: object
      required: [partition, leader, replicas, isr, offlineReplicas, startOffset, endOffset, sizeBytes]
      properties:
        partition: {type: integer}
        leader:
          type: [integer, 'null']
        replicas:
          type: array
          items: {type: integer}
        isr:
          type: array
          items: {type: integer}
        offlineReplicas:
          type: array
          items: {type: integer}
        startOffset: {$ref: '#/components/schemas/NullableInt64'}
        endOffset: {$ref: '#/components/schemas/NullableInt64'}
        sizeBytes:
          description: The size on the leader. Needs Describe on the cluster.
          type: [integer, 'null']
    PartitionCount:
      type: object
      required: [count]
      properties:
        count: {description: The new total., type: integer, minimum: 1}
    PartitionPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Partition'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    Password:
      type: object
      required: [password]
      properties:
        password: {type: string, minLength: 1, maxLength: 1000}
    PendingDeletion:
      type: object
      required: [detail]
      properties:
        detail: {description: 'What the deletion waits for, and how to end the wait.', type: string}
    Position:
      description: |
        `earliest`, `latest`, an offset, `-N` for N offsets before the end, an age such as `15m`,
        or a time such as `2026-01-31T08:00:00Z`. A number that is far beyond the offsets, and is a time since 2010
        in milliseconds or seconds, is that time. The result is limited to the partition's range.
      type: string
    Problem:
      description: Problem details (RFC 9457).
      type: object
      required: [title, status, detail]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        error: {description: 'Kafka''s name of the error, such as UNKNOWN_TOPIC_OR_PARTITION.', type: string}
        redriven: {description: The records that a redrive sent before it failed., type: integer}
        skipped: {description: The records that a redrive skipped before it failed., type: integer}
        skippedRecords:
          description: The first 100 records that a redrive skipped before it failed.
          type: array
          items: {$ref: '#/components/schemas/SkippedRecord'}
    ProduceResult:
      type: object
      required: [partition]
      properties:
        partition: {type: integer}
        offset: {description: 'Absent after an error, or if a repeated record''s offset is no longer known.', $ref: '#/components/schemas/Int64'}
        error: {description: Kafka's name of the error., type: string}
        detail: {type: string}
    ProduceResults:
      type: object
      required: [items]
      properties:
        items:
          description: In the order of the request.
          type: array
          items: {$ref: '#/components/schemas/ProduceResult'}
    Purge:
      type: object
      properties:
        partitions:
          description: Default is all.
          type: array
          items: {type: integer}
          minItems: 1
          maxItems: 1000
    Record:
      type: object
      required: [partition, offset, timestamp, timestampType, key, value, headers, truncated]
      properties:
        partition: {type: integer}
        offset: {$ref: '#/components/schemas/Int64'}
        timestamp: {description: 'Milliseconds since 1970, or -1.', $ref: '#/components/schemas/Int64'}
        timestampType:
          type: string
          enum: [CreateTime, LogAppendTime]
        key: {$ref: '#/components/schemas/Bytes'}
        value: {$ref: '#/components/schemas/Bytes'}
        headers:
          description: Lists have only the first 100, and a single record the first 1,000.
          type: array
          items: {$ref: '#/components/schemas/Header'}
        deadLetter: {$ref: '#/components/schemas/DeadLetter'}
        truncated: {description: Whether any part is incomplete. A single record has higher limits than a list., type: boolean}
    RecordPage:
      type: object
      required: [items, cursor, more, unavailablePartitions]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Record'}
        cursor: {description: The position after this page. A forward cursor also finds records that arrive later., type: string}
        more: {type: boolean}
        unavailablePartitions:
          description: Partitions that were skipped, because no leader responded.
          type: array
          items: {type: integer}
    RecordsEvent:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Record'}
    Redrive:
      description: Either all, or letters, or partition and offset.
      type: object
      properties:
        all: {type: boolean}
        until:
          description: With all, the value from an earlier response. Default is the current end offsets.
          type: [string, 'null']
          maxLength: 1048576
        letters:
          description: At most 1,000.
          type: array
          items: {$ref: '#/components/schemas/SelectedLetter'}
          minItems: 1
          maxItems: 1000
        partition:
          type: [integer, 'null']
          minimum: 0
        offset:
          type: [string, integer, 'null']
          minimum: 0
        group:
          description: Leaves out the letters of other groups.
          type: [string, 'null']
          minLength: 1
          maxLength: 32767
        everyGroup: {description: 'Copies the letters to their source topics, where every consumer receives them.', type: boolean}
    RedriveResult:
      type: object
      required: [redriven, alreadySent, skipped, skippedRecords, targets, complete, until]
      properties:
        redriven: {type: integer}
        alreadySent: {description: The selected letters that an earlier redrive has sent., type: integer}
        skipped: {description: The letters that stay unsent., type: integer}
        skippedRecords:
          description: The first 100.
          type: array
          items: {$ref: '#/components/schemas/SkippedRecord'}
        targets:
          description: The topics that have received copies.
          type: array
          items: {type: string}
        complete: {type: boolean}
        until:
          type: [string, 'null']
    ReplicationFactor:
      type: object
      required: [count]
      properties:
        count: {type: integer, minimum: 1, maximum: 32767}
    ReplicationProgress:
      type: object
      required: [partitionsLeft, bytesLeft, nodesDown]
      properties:
        partitionsLeft: {description: 0 once the change is complete., type: integer}
        bytesLeft: {type: integer}
        nodesDown:
          description: The nodes that the change waits for.
          type: array
          items: {type: integer}
    ResourceType:
      type: string
      enum: [topic, group, cluster, transactional-id, delegation-token, user]
    RestorePreview:
      type: object
      required: [savedAtMs, records, sizeBytes, warnings]
      properties:
        savedAtMs: {description: The time of the backup., type: integer}
        records: {description: End offsets minus start offsets., type: integer}
        sizeBytes: {type: integer}
        warnings:
          description: The last one names the former retention.
          type: array
          items: {type: string}
    RetriedKeys:
      type: object
      required: [retried, remaining]
      properties:
        retried: {type: integer}
        remaining: {description: The number of keys above the limit. Repeat the request to retry them., type: integer}
    RetriedRows:
      type: object
      required: [retried, denied, outcomeUnknown, remaining]
      properties:
        retried: {type: integer}
        denied: {description: 'The rows that stay, because the user may not write their topic.', type: integer}
        outcomeUnknown: {description: 'The rows that stay, because they may be in their topic already. Retry each of them by its id.', type: integer}
        remaining: {description: The number of rows above the limit. Repeat the request to retry them., type: integer}
    ScheduledRecord:
      type: object
      required: [id, dueMs, topic, partition, role]
      properties:
        id: {type: string}
        dueMs: {type: integer}
        topic: {type: string}
        partition:
          type: [integer, 'null']
        role: {type: string}
        key: {description: 'Present, like value, if the user may read the topic.', $ref: '#/components/schemas/Bytes'}
        value: {$ref: '#/components/schemas/Bytes'}
    ScheduledRecordPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/ScheduledRecord'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    SearchEnd:
      type: object
      required: [reason, progress, cursor, unavailablePartitions]
      properties:
        reason:
          type: string
          enum: [complete, match-limit, time-limit]
        progress: {$ref: '#/components/schemas/SearchProgress'}
        cursor: {description: Continues the search., type: string}
        unavailablePartitions:
          description: Partitions that were not searched to their end, because no leader responded.
          type: array
          items: {type: integer}
    SearchProgress:
      type: object
      required: [scannedRecords, scannedBytes, matches, fraction]
      properties:
        scannedRecords: {type: integer}
        scannedBytes: {type: integer}
        matches: {type: integer}
        fraction: {description: 'The scanned part of the offsets, from 0 to 1.', type: number}
    SelectedLetter:
      type: object
      required: [partition, offset]
      properties:
        partition: {type: integer, minimum: 0}
        offset:
          type: [string, integer]
          minimum: 0
    Session:
      type: object
      required: [secured, authenticated, user, oidcLoginUrl]
      properties:
        secured: {type: boolean}
        authenticated: {type: boolean}
        user:
          description: The principal, such as User:ada.
          type: [string, 'null']
        oidcLoginUrl:
          description: The page that starts a login by OpenID Connect, if that is configured.
          type: [string, 'null']
    SkippedRecord:
      type: object
      required: [partition, offset, reason]
      properties:
        partition: {type: integer}
        offset: {$ref: '#/components/schemas/Int64'}
        reason: {type: string}
    TailPosition:
      type: object
      required: [unavailablePartitions]
      properties:
        unavailablePartitions:
          description: Partitions that wait for a leader.
          type: array
          items: {type: integer}
    Throughput:
      type: object
      required: [nodes]
      properties:
        nodes:
          type: array
          items: {$ref: '#/components/schemas/NodeThroughput'}
    Topic:
      type: object
      required: [name, id, partitions, replicationFactor, underReplicatedPartitions, offlinePartitions, records, sizeBytes]
      properties:
        name: {type: string}
        id: {type: string}
        partitions: {type: integer}
        replicationFactor: {type: integer}
        underReplicatedPartitions: {type: integer}
        offlinePartitions: {type: integer}
        records:
          description: End offsets minus start offsets. This includes transaction markers and compacted records.
          type: [integer, 'null']
        sizeBytes:
          description: The size of one copy. Needs Describe on the cluster.
          type: [integer, 'null']
    TopicConsumer:
      type: object
      required: [name, kind, database, running, lag, unreadRecords, lagMs, recordsPerSecond, progressAtMs, retentionWaits, expiresAtMs, lostRecords, partitionsBeyondEnd, deadLetterTopic]
      properties:
        name: {description: 'The name of the group, the inbox or the table, or the target topic of an intake.', type: string}
        kind:
          type: string
          enum: [group, queue, position, inbox, table, intake]
        database:
          description: The outbox whose database has the progress. Null for a group or a queue.
          type: [string, 'null']
        running: {description: 'Whether it has members, or has recently moved an offset without any.', type: boolean}
        lag:
          description: The records that it has not processed. Null if a leader does not respond.
          type: [integer, 'null']
        unreadRecords:
          description: The lag without the records that are already in an inbox. A purge removes these.
          type: [integer, 'null']
        lagMs:
          description: The age of the oldest record in the lag, or 0 without lag. Null if it is unknown.
          type: [integer, 'null']
        recordsPerSecond: {description: Its progress between the last two surveys., type: number}
        progressAtMs:
          description: When an offset last moved. Null if that is unknown.
          type: [integer, 'null']
        retentionWaits: {description: Whether retention or compaction waits for it., type: boolean}
        expiresAtMs:
          description: When retention by time may delete its first unread record, or null.
          type: [integer, 'null']
        lostRecords: {description: The deleted offsets that it has neither committed nor skipped., type: integer}
        partitionsBeyondEnd: {description: The number of partitions in which its offset is beyond the end offset., type: integer}
        deadLetterTopic:
          description: Null unless a queue or an inbox has one that the user may describe.
          type: [string, 'null']
    TopicConsumerPage:
      type: object
      required: [items, total, hidden, warning]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/TopicConsumer'}
        total: {description: The size of the whole list., type: integer}
        hidden: {description: 'The number of consumers whose group the user may not describe, whatever the filter.', type: integer}
        warning:
          description: Says why the list may be incomplete or outdated.
          type: [string, 'null']
    TopicPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Topic'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    TopicPartitions:
      type: object
      required: [topic, partitions]
      properties:
        topic: {type: string}
        partitions:
          type: array
          items: {type: integer}
    TopicRestore:
      type: object
      required: [name, id, failed, copiedBytes, totalBytes, problem]
      properties:
        name: {type: string}
        id: {description: The id that the restored topic gets., type: string}
        failed: {type: boolean}
        copiedBytes: {type: integer}
        totalBytes: {type: integer}
        problem:
          description: Why it waits or has failed.
          type: [string, 'null']
    TopicRestorePage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/TopicRestore'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    TopicWriter:
      type: object
      required: [kind, clientId, recordsPerSecond]
      properties:
        kind:
          type: string
          enum: [client, outbox, link, dead-letters, others]
        clientId:
          description: Null unless the writer is a client.
          type: [string, 'null']
        recordsPerSecond: {description: The average of the last minute., type: number}
    TopicWriterPage:
      type: object
      required: [items, total, unreachableNodes]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/TopicWriter'}
        total: {type: integer}
        unreachableNodes:
          description: Nodes whose items are missing.
          type: array
          items: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    Traffic:
      description: The sum over the nodes that responded. A node keeps 15 minutes, in memory.
      type: object
      required: [intervalMs, intervals]
      properties:
        intervalMs: {type: integer}
        intervals:
          description: The newest interval comes first.
          type: array
          items: {$ref: '#/components/schemas/TrafficRates'}
    TrafficRates:
      description: Averages per second.
      type: object
      required: [receivedRecords, receivedBytes, sentBytes]
      properties:
        receivedRecords: {type: number}
        receivedBytes: {type: number}
        sentBytes: {type: number}
    Transaction:
      type: object
      required: [transactionalId, state, producerId, producerEpoch, startTimeMs, ageMs, timeoutMs, topics, coordinator]
      properties:
        transactionalId: {type: string}
        state:
          type: string
          enum: [Ongoing, PrepareCommit, PrepareAbort]
        producerId: {$ref: '#/components/schemas/Int64'}
        producerEpoch: {type: integer}
        startTimeMs: {type: integer}
        ageMs: {type: integer}
        timeoutMs: {type: integer}
        topics:
          type: array
          items: {$ref: '#/components/schemas/TopicPartitions'}
        coordinator: {type: integer}
    TransactionPage:
      type: object
      required: [items, total, unreachableNodes]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Transaction'}
        total: {type: integer}
        unreachableNodes:
          description: Nodes whose items are missing.
          type: array
          items: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    UnhealthyPartition:
      type: object
      required: [topic, partition, leader, replicas, isr, offlineReplicas]
      properties:
        topic: {type: string}
        partition: {type: integer}
        leader:
          type: [integer, 'null']
        replicas:
          type: array
          items: {type: integer}
        isr:
          type: array
          items: {type: integer}
        offlineReplicas:
          type: array
          items: {type: integer}
    UnhealthyPartitionPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/UnhealthyPartition'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
    User:
      type: object
      required: [name, mechanisms]
      properties:
        name: {type: string}
        mechanisms:
          type: array
          items: {type: string}
    UserPage:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/User'}
        total: {type: integer}
        warning: {description: Says what the list or its items lack. Absent if they are complete., type: string}
