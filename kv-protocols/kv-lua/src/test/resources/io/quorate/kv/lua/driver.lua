-- Runs the case in ARGV[1], and describes its results or its error in one line of ASCII.
local function show(value, depth)
  if type(value) == 'string' then
    local function escape(c) return string.format('\\%03d', c:byte()) end
    return '"' .. value:gsub('[%c\127-\255]', escape) .. '"'
  elseif type(value) == 'number' then
    return value ~= value and 'nan' or string.format('%.17g', value)
  elseif type(value) == 'table' and depth < 5 then
    local entries = {}
    for k, v in next, value do
      entries[#entries + 1] = show(k, depth + 1) .. '=' .. show(v, depth + 1)
    end
    table.sort(entries)
    return '{' .. table.concat(entries, ',') .. '}'
  end
  return (value == nil or type(value) == 'boolean') and tostring(value) or type(value)
end

local function describe(succeeded, ...)
  local parts = {succeeded and 'ok' or 'error'}
  for i = 1, select('#', ...) do
    parts[i + 1] = show((select(i, ...)), 0)
  end
  return table.concat(parts, ' ')
end

local case, message = loadstring((ARGV[1]:gsub('<NL>', '\n')), '=case')
if not case then
  return describe(false, message)
end
return describe(pcall(case))
