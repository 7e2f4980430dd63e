#cloud-config
# The same user data for the hosts s1 and s2, whose image has the package. See operating/automation.md.
# The secret admits each node once, so a replacement needs a new one.
# Where the provider must move the address, add --cloud FILE (operating/cloud-addresses.md).
packages: [haproxy]
write_files:
  - path: /root/setup-secret
    permissions: "0600"
    content: REPLACE with the output of `openssl rand -hex 32`
  - path: /root/appliance.json
    permissions: "0600"
    content: |
      { "services": [{ "id": "web", "listen": ["192.168.1.100:80"], "servers": [{ "address": "192.168.1.11:8000" }] }] }
runcmd:
  - >-
    ha-agent setup --secret-file /root/setup-secret --timeout 600 --name lb
    --peer s1=192.168.1.202 --peer s2=192.168.1.203 --address 192.168.1.100/24 --service haproxy
  # Only the first node is sure to be set up by now. The second gets the result when it joins.
  - '[ "$(uname -n)" != s1 ] || ha-agent apply /root/appliance.json'
