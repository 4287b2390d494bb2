# One node. Run each node of a set in another cluster, with another operator and another HSM. Replace the values in capitals, and run:
#   kubectl create secret generic custodian-pin --from-file=custodian-pin=PIN_FILE
#   kubectl create secret tls custodian-tls --cert=tls.crt --key=tls.key
#   kubectl apply -f deploy/kubernetes.yaml
#   kubectl debug custodian-0 -it --profile=restricted --same-node --copy-to=custodian-init --container=custodian -- \
#     /usr/lib/custodian/custodian init --config /etc/custodian/node.json
#   kubectl delete pod custodian-init
# The pod restarts until "init" has run. With SoftHSM, give "init" the option --make-token. Run other commands like this:
#   kubectl exec custodian-0 -- custodian status --config /etc/custodian/node.json
# The node reads a renewed certificate by itself. A changed node.json needs a restart of the pod.
# While the pod is not ready, "kubectl apply" and "kubectl set env" do not replace it. Then also run "kubectl delete pod custodian-0".
# The container "backup" makes a daily backup on the node's own volume. Copy it elsewhere: see docs/operators/backup.md#on-kubernetes.
# The metrics are private only if the cluster's network enforces a NetworkPolicy.
apiVersion: v1
kind: ConfigMap
metadata: { name: custodian }
data:
  node.json: |
    {
      "node_id": "NODE-1.EXAMPLE",
      "sets": ["SET"],
      "listen": "0.0.0.0:8443",
      "data": "/var/lib/custodian/data",
      "tls": { "certificate": "/run/custodian/tls/tls.crt", "key": "/run/custodian/tls/tls.key" },
      "hsm": { "module": "/usr/lib/softhsm/libsofthsm2.so", "token": "custodian" },
      "issuers": [ { "issuer": "https://LOGIN.EXAMPLE", "client_ids": [ "CLIENT-ID" ] } ],
      "backup": { "max_age_days": 2 },
      "metrics": { "listen": "0.0.0.0:9464" }
    }
  softhsm2.conf: |
    directories.tokendir = /var/lib/tokens
    objectstore.backend = file
    log.level = ERROR
---
apiVersion: v1
kind: Service
metadata: { name: custodian }
spec:
  selector: { app: custodian }
  ports: [{ name: grpc, port: 8443 }]
  # For users outside the cluster, add "type: LoadBalancer" and "externalTrafficPolicy: Local". Without the latter, all users have the
  # address of the cluster's machines, and one of them can use up the limits of all.
  # A node that is not ready still answers other nodes and most calls. Nodes that witness one another wait for these answers at their start.
  publishNotReadyAddresses: true
---
# Metrics need no token, so only the namespace of Prometheus reaches them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: custodian }
spec:
  podSelector: { matchLabels: { app: custodian } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8443 }]
    - ports: [{ port: 9464 }]
      from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: MONITORING } } }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: custodian }
spec:
  serviceName: custodian
  # Never more than one: two serving nodes must not share an SQLite database. kubernetes-replicas.yaml has several.
  replicas: 1
  selector: { matchLabels: { app: custodian } }
  template:
    metadata: { labels: { app: custodian } }
    spec:
      automountServiceAccountToken: false
      # When the node stops, it first finishes the accepted calls.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: custodian
          image: REGISTRY/custodian:2.0.0
          env: &env
            - { name: CREDENTIALS_DIRECTORY, value: /run/custodian/pin }
            - { name: SOFTHSM2_CONF, value: /etc/custodian/softhsm2.conf }
          ports: [{ containerPort: 8443 }, { containerPort: 9464 }]
          resources: { requests: { cpu: 500m, memory: 512Mi }, limits: { memory: 2Gi } }
          securityContext: &restricted { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          startupProbe: { httpGet: { path: /livez, port: 8443, scheme: HTTPS }, periodSeconds: 5, failureThreshold: 60 }
          # Checks only that the port opens. A node at its limit of connections refuses more, and a restart would not help.
          livenessProbe: { tcpSocket: { port: 8443 }, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: 8443, scheme: HTTPS }, periodSeconds: 5, timeoutSeconds: 5 }
          volumeMounts: &mounts
            - { name: configuration, mountPath: /etc/custodian }
            - { name: pin, mountPath: /run/custodian/pin }
            - { name: tls, mountPath: /run/custodian/tls }
            - { name: data, mountPath: /var/lib/custodian }
            - { name: data, mountPath: /var/lib/tokens, subPath: tokens }
            - { name: temporary, mountPath: /tmp }
        - name: backup
          image: REGISTRY/custodian:2.0.0
          # It looks once an hour, and backs up if the newest backup is a day old. So restarts of the pod do not push out older backups.
          command:
            - /bin/sh
            - -c
            - |
              trap exit TERM
              folder=/var/lib/custodian/backups
              while true; do
                sleep 1h & wait
                find -H $folder/newest -mtime 0 2>/dev/null | grep -q . && continue
                timeout -k 1m 6h /usr/lib/custodian/custodian backup --config /etc/custodian/node.json --to $folder --keep 7 & wait
              done
          env: *env
          resources: { requests: { cpu: 10m, memory: 128Mi }, limits: { memory: 2Gi } }
          securityContext: *restricted
          volumeMounts: *mounts
      volumes:
        - { name: configuration, configMap: { name: custodian } }
        - { name: pin, secret: { secretName: custodian-pin, defaultMode: 0440 } }
        - { name: tls, secret: { secretName: custodian-tls, defaultMode: 0440 } }
        - { name: temporary, emptyDir: {} }
  # The claim stays when this manifest is deleted, because the disk has the node's part of every user's key.
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 20Gi } }
